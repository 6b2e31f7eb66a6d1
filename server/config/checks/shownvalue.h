// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace baton {

/// A value as a message may show it: of `USER:PASSWORD@PLACE`, which people write where an address belongs, `***@PLACE`.
QString shownValue(const QString &value);

} // namespace baton
