// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/operation.h"

#include <QByteArray>
#include <QString>
#include <span>

namespace baton {

/// The catalogue as an OpenAPI 3.0 document. `prefix` is the normalised URLPrefix.
QByteArray openApi(std::span<const Operation> rows, const QString &prefix);

} // namespace baton
