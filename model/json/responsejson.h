// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QByteArray>

namespace baton {

/// The APIResponse of the wire: `{"Code":"OK","Message":…,"Details":…}`. `details` is finished JSON; empty for null.
QByteArray okResponse(const QString &message, const QByteArray &details = {}, const Phrase &reason = {});
QByteArray errorResponse(const QString &message, const QByteArray &details = {});
QByteArray errorResponse(const Error &error, const QByteArray &details = {});

} // namespace baton
