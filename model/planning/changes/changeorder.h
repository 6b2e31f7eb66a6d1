// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QJsonObject>

namespace baton {

/// Who has ordered a change. Baton's own orders get further checks, and `undo` passes over them.
enum class Orderer {
    Person,
    RejoinOldMaster, ///< Baton, because of that key
    Baton,           ///< Baton, for any other reason
};

/// A change to a topology that a person asks for, as on the command line.
struct ChangeOrder {
    QString command;           ///< `relocate`
    InstanceKey server;        ///< `-i`
    InstanceKey destination{}; ///< `-d`; invalid for none
    QString pattern{};         ///< `-pattern`: only those replicas of the server whose `host:port` it matches
    QString by{};              ///< the name to show for whoever asks
    /// The command's own value: a binary log (`-binlog`), seconds (`-duration`) or a session (`-session`).
    QString value{};
    bool force = false; ///< purge-binary-logs: although a replica may need them
    QString from{};     ///< the address that the request came from; empty for a command on the backend
    Orderer orderer = Orderer::Person;
    QString claimHolder{}; ///< the job that gives the order, whose own claims do not block it; not stored

    /// `relocate -i db3:3306 -d db2:3306`
    QString toString() const;
    friend bool operator==(const ChangeOrder &, const ChangeOrder &) = default;
};

/// A change that Baton makes by itself.
ChangeOrder automaticOrder(Orderer orderer, const QString &command, const InstanceKey &server,
                           const InstanceKey &destination = {});

/// For records that have only ChangeOrder::by, as those of version 0.9.0.
Orderer ordererByName(const QString &by);

QJsonObject toJson(const ChangeOrder &order);
ChangeOrder changeOrderFrom(const QJsonObject &json);

} // namespace baton
