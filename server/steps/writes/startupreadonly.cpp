// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/startupreadonly.h"

using namespace Qt::StringLiterals;

namespace baton {

bool canPersist(const ServerVersion &version)
{
    return !version.isMariaDb() && version.isAtLeast(8, 0);
}

namespace {

/// Empty without a row, or after an error.
QString firstValue(Session &session, const QString &query)
{
    const Answer answer = session.ask(query);
    return answer.sets.isEmpty() || answer.sets.first().isEmpty()
        ? QString()
        : answer.sets.first().at(0, 0).value_or(QString()).toUpper();
}

std::optional<bool> persistedReadOnly(Session &session)
{
    const QString value = firstValue(
        session,
        u"SELECT VARIABLE_VALUE FROM performance_schema.persisted_variables WHERE VARIABLE_NAME = 'read_only'"_s);
    return value.isEmpty() ? std::nullopt : std::optional(value != u"OFF" && value != u"0");
}

} // namespace

bool startsWritable(Session &session, const ServerVersion &version)
{
    if (version.isMariaDb()) {
        const QString origin = firstValue(
            session,
            u"SELECT GLOBAL_VALUE_ORIGIN FROM information_schema.SYSTEM_VARIABLES WHERE VARIABLE_NAME = 'READ_ONLY' AND GLOBAL_VALUE = 'OFF'"_s);
        return !origin.isEmpty() && origin != u"SQL";
    }
    if (!canPersist(version))
        return false;
    if (const std::optional<bool> persisted = persistedReadOnly(session))
        return !*persisted;
    const QString source = firstValue(
        session,
        u"SELECT VARIABLE_SOURCE FROM performance_schema.variables_info WHERE VARIABLE_NAME = 'read_only' AND @@GLOBAL.read_only = 0"_s);
    // PERSISTED stays after RESET PERSIST.
    return !source.isEmpty() && source != u"DYNAMIC" && source != u"PERSISTED";
}

bool startsReadOnly(Session &session, const ServerVersion &version)
{
    if (!version.isMariaDb() && !canPersist(version))
        return false;
    const QString query = version.isMariaDb()
        ? u"SELECT 1 FROM information_schema.SYSTEM_VARIABLES WHERE VARIABLE_NAME = 'READ_ONLY' AND GLOBAL_VALUE <> 'OFF' AND GLOBAL_VALUE_ORIGIN <> 'SQL'"_s
        : u"SELECT 1 FROM performance_schema.persisted_variables WHERE VARIABLE_NAME IN ('read_only', 'super_read_only') AND VARIABLE_VALUE NOT IN ('OFF', '0')"_s;
    return !firstValue(session, query).isEmpty();
}

bool wasMadeWritable(Session &session, const ServerVersion &version)
{
    if (!version.isMariaDb() && !canPersist(version))
        return false;
    const QString query = version.isMariaDb()
        ? u"SELECT 1 AS made_writable FROM information_schema.SYSTEM_VARIABLES WHERE VARIABLE_NAME = 'READ_ONLY' AND GLOBAL_VALUE = 'OFF' AND GLOBAL_VALUE_ORIGIN = 'SQL'"_s
        : u"SELECT 1 AS made_writable FROM performance_schema.variables_info WHERE VARIABLE_NAME = 'read_only' AND @@GLOBAL.read_only = 0 AND VARIABLE_SOURCE = 'DYNAMIC'"_s;
    return !firstValue(session, query).isEmpty();
}

QString persistReadOnly(ServerJob &job)
{
    if (!job.instance.readOnly || !canPersist(job.instance.version) || persistedReadOnly(job.link).value_or(true))
        return {};
    // PERSIST_ONLY takes no lock, but needs one more privilege.
    Status set = job.link.execute(u"SET PERSIST_ONLY read_only = ON"_s);
    if (!set.ok())
        set = job.link.execute(u"SET PERSIST read_only = ON"_s);
    return set.ok()
        ? u"; its persisted read_only is now ON"_s
        : u"; it still starts writable (SET PERSIST_ONLY read_only = ON failed: %1)"_s.arg(set.error().message);
}

} // namespace baton
