// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QJsonObject>

namespace baton {

/// A change to a topology that a person asks for, as on the command line.
struct ChangeOrder {
    QString command;           ///< `relocate`
    InstanceKey server;        ///< `-i`
    InstanceKey destination{}; ///< `-d`; invalid for none
    QString pattern{};         ///< `-pattern`: only those replicas of the server whose `host:port` it matches
    QString by{};              ///< the person who asks, or kRejoinsByItself for Baton
    /// The command's own value: a binary log (`-binlog`), seconds (`-duration`) or a session (`-session`).
    QString value{};
    bool force = false; ///< purge-binary-logs: although a replica may need them
    QString from{};     ///< the address that the request came from; empty for a command on the backend

    /// `relocate -i db3:3306 -d db2:3306`
    QString toString() const;
    friend bool operator==(const ChangeOrder &, const ChangeOrder &) = default;
};

QJsonObject toJson(const ChangeOrder &order);
ChangeOrder changeOrderFrom(const QJsonObject &json);

} // namespace baton
