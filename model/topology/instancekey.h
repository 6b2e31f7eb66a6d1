// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QHashFunctions>
#include <QString>
#include <compare>

namespace baton {

/// What a server is known by: host and port, as in orchestrator's API. The host of a detached master starts with `//`.
struct InstanceKey {
    QString host;
    int port = 0;

    /// Parses `host`, `host:port`, `[v6]:port` or a bare IPv6 address. No name resolution; blanks are trimmed.
    /// InvalidArgument for an empty host, a number alone, blanks inside, or a port outside 1..65535.
    static Result<InstanceKey> parse(const QString &text, int defaultPort = 3306);
    /// Reads what toString() wrote. That always has a port, so `::1:3307` is not taken for an address without one.
    static Result<InstanceKey> fromString(const QString &text);

    /// Names a server that can be contacted: host neither empty nor `_`, not detached, port above 0.
    bool isValid() const;
    bool isDetached() const { return host.startsWith(u"//"); }
    /// Without the `//` of a detached master.
    InstanceKey reattached() const { return isDetached() ? InstanceKey{host.mid(2), port} : *this; }
    /// `host:port`; IPv6 is not bracketed (upstream's display).
    QString toString() const;

    friend bool operator==(const InstanceKey &, const InstanceKey &) = default;
    friend std::strong_ordering operator<=>(const InstanceKey &a, const InstanceKey &b);
};

size_t qHash(const InstanceKey &key, size_t seed = 0);

/// An IPv4 or IPv6 address, not a name.
bool isIpAddress(const QString &host);

} // namespace baton
