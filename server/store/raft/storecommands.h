// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/decisions/decisionlog.h"

namespace baton {

/// The arguments of commands. A change of these forms, or of the order of a command's arguments, needs a new word for the command: older
/// entries stay in the log.
inline QJsonValue argument(const QString &text)
{
    return text;
}
inline QJsonValue argument(bool flag)
{
    return flag;
}
inline QJsonValue argument(Duration time)
{
    return qint64(time.count());
}
inline QJsonValue argument(Wall time)
{
    return toMicroseconds(time);
}
QJsonValue argument(const InstanceKey &key);
QJsonValue argument(const QList<InstanceKey> &keys);
QJsonValue argument(const Plan &plan);
QJsonValue argument(const StepRecord &record);
QJsonValue argument(const std::optional<PlanOwner> &owner);
QJsonValue argument(const Decision &decision);

template<typename... Arguments>
StoreCommand storeCommand(StoreOperation operation, const Arguments &...arguments)
{
    QJsonArray list;
    (list.append(argument(arguments)), ...);
    return {operation, list};
}

/// The command as an entry of the log. `at` is the time for all nodes that run it.
QByteArray entryOf(const StoreCommand &command, Wall at);
/// Runs an entry on this store, within Database::replay(). Storage: the backend failed or the entry is from a newer Baton, and it has to
/// be run again. With any other error the command is refused, on every node alike.
Result<Outcome> runEntry(Database &database, const QByteArray &entry);
/// The Outcome for a command that was refused with this error; statusOf() gives the error back.
Outcome refusal(const Error &error);
/// `unknown`: the code of the error when the log did not say what became of the command.
Status statusOf(const Outcome &outcome, ErrorCode unknown = ErrorCode::Storage);

/// Commits a command that expires or tidies rows, if this node leads and there are such rows. Done also when the log did not take it:
/// the next leader does the same.
Status commitChore(Database &database, const StoreCommand &command);

} // namespace baton
