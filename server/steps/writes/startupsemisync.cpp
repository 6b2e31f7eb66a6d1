// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/writes/startupsemisync.h"

#include "server/mysql/dialect.h"

namespace baton {

using namespace Qt::StringLiterals;

Result<QString> persistedReplicaSemiSync(Session &session, bool sourceWords)
{
    const Answer answer = session.ask(
        u"SELECT VARIABLE_VALUE FROM performance_schema.persisted_variables WHERE VARIABLE_NAME = '%1'"_s.arg(
            QLatin1StringView(semiSyncWords(sourceWords).replicaEnabled)));
    if (answer.error)
        return *answer.error;
    if (answer.sets.isEmpty() || answer.sets.first().isEmpty())
        return u"none"_s;
    const QString value = answer.sets.first().at(0, 0).value_or(QString()).toUpper();
    return value == u"OFF" || value == u"0" ? u"OFF"_s : u"ON"_s;
}

Status persistReplicaSemiSync(Session &session, bool sourceWords, const QString &value)
{
    const QLatin1StringView name(semiSyncWords(sourceWords).replicaEnabled);
    // PERSIST_ONLY would need a privilege that Baton's account lacks.
    return session.execute(value == u"ON" || value == u"OFF" ? u"SET PERSIST %1 = %2"_s.arg(name, value)
                                                             : u"RESET PERSIST IF EXISTS %1"_s.arg(name));
}

} // namespace baton
