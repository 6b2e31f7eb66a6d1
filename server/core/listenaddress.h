// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QHostAddress>

namespace baton {

/// The key ListenAddress, split into host and port.
struct ListenAddress {
    QString host; ///< empty or `*`: every address
    quint16 port = 3000;
    /// The port may be the name of a service.
    static Result<ListenAddress> parse(const QString &text);
    /// Looks a name up, which may take a moment.
    Result<QHostAddress> address() const;
};

} // namespace baton
