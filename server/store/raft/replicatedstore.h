// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/raft/replicatedlog.h"
#include "server/store/sql/database.h"

namespace baton {

/// A place in the log of a raft group, and the node that has come to it.
struct LogPosition {
    quint64 group = 0; ///< 0: none
    quint64 node = 0;
    quint64 index = 0;
    friend bool operator==(const LogPosition &, const LogPosition &) = default;
};

/// How much a store holds. When a group is founded, it begins with the store that holds most.
struct StoreWeight {
    quint64 index = 0; ///< how far it had come in the log of a former group
    qint64 rows = 0;
    friend auto operator<=>(const StoreWeight &, const StoreWeight &) = default;
};

/// A node's backend as the state machine of a raft group. Each entry is run in one transaction with its position, which is kept in
/// `raft_store`: so an entry is run once, whenever the process is killed. A Storage error means that the same call has to be made again.
/// One thread at a time.
class ReplicatedStore
{
public:
    /// Before the group's tables first replace those of this store, these are saved as a file in `folder`.
    ReplicatedStore(Database &database, QString folder) : m_database(database), m_folder(std::move(folder)) {}

    Result<StoreWeight> weight();
    /// The replicated tables as they are. As an entry it replaces those of each store; a group's first entry is one.
    Result<QByteArray> image();
    /// The image with which a group begins. The former group may have stored more, so its durability records are made unconfirmed.
    Result<QByteArray> firstImage(Wall now);
    /// The index of the last entry that the store has run, once apply() has succeeded. After a start it may be ahead of the entries that
    /// apply() has been given.
    quint64 index() const { return m_stored.value_or(LogPosition()).index; }
    /// Runs a command or an image, unless the store has come that far already: the Outcome is Unknown then.
    Result<Outcome> apply(const LogPosition &position, const QByteArray &entry);

    /// The group whose log the store has followed last; 0 for none.
    Result<quint64> group();
    /// For a service that runs without raft: the store no longer is what a log says.
    static Status leaveGroup(Database &database);
    /// For a node that stops: stores a checksum of the tables that operators and orchestrator change.
    static Status storeChecksum(Database &database);
    /// For a node that starts: notes which runs of orchestrator the store has seen. Unlike the checksum, this outlasts a crash.
    static Status noteStart(Database &database);
    /// How the store was changed outside the log since its node has stopped; empty if there is no sign of that.
    static Result<QString> outsideChange(Database &database);

private:
    Result<Outcome> applyOnce(const LogPosition &position, const std::function<Result<Outcome>(bool isMember)> &run);
    Result<Outcome> restore(const QByteArray &entry, bool isMember);
    Status saveAside(const QJsonObject &replacement);

    Database &m_database;
    const QString m_folder;
    std::optional<LogPosition> m_stored; ///< as this object has left it
};

} // namespace baton
