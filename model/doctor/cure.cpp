// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/cure.h"

#include "model/json/jsonwriter.h"
#include "model/json/wire.h"
#include "model/text/printable.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct StageWords {
    QString action; ///< for programs
    QString text;   ///< `%1`: the servers
};

StageWords wordsOf(CureStage stage)
{
    using enum CureStage;
    switch (stage) {
    case ByHand: return {u"by-hand"_s, u"On %1:"_s};
    case AwaitViolations:
        return {u"await-warnings"_s,
                u"Watch %1 under the usual load. Go on only if no statement violates GTID consistency."_s};
    case GtidConsistency: return {u"sql"_s, u"Run this on %1. Statements that are unsafe with GTID then fail:"_s};
    case Persist: return {u"sql"_s, u"Run this on %1. It takes effect at the next start, and overrides my.cnf:"_s};
    case Switchover:
        return {u"switchover"_s,
                u"Let a replica take over from %1. Applications must be able to follow, as through a proxy:"_s};
    case RestartOldMaster: return {u"restart"_s, u"Restart %1, which is now a replica."_s};
    case AwaitAnonymous:
        return {
            u"await-replicas"_s,
            u"Wait until the status Ongoing_anonymous_transaction_count is 0 on %1, and then until the replicas have caught up."_s};
    case MyCnf: return {u"my.cnf"_s, u"Add these lines at the end of my.cnf on %1:"_s};
    case OwnMyCnf: return {u"my.cnf"_s, u"Add this line after them on %1:"_s};
    case RestartReplicas: return {u"restart"_s, u"Restart %1, one at a time. Wait until each replicates again."_s};
    case RestartMaster:
        return {
            u"restart"_s,
            u"Restart the master %1. If Baton's service runs, use pause-failover first, and resume-failover at the end."_s};
    case AwaitAcknowledgements:
        return {u"await-semi-sync"_s,
                u"Wait until SHOW STATUS LIKE 'Rpl_semi_sync_%_clients' on %1 counts its replicas."_s};
    case Baton:
        return {u"configuration"_s, u"Add these keys to Baton's configuration, and restart or reload the service:"_s};
    default: return {u"sql"_s, u"Run this on %1:"_s};
    }
}

QStringList namesOf(const Cure::Step &step)
{
    QStringList names;
    for (const InstanceKey &server : step.servers)
        names << server.toString();
    return names;
}

QString textOf(const Cure::Step &step)
{
    return wordsOf(step.stage).text.replace(u"%1"_s, namesOf(step).join(u", "));
}

} // namespace

void Cure::add(CureStage stage, const InstanceKey &server, const QStringList &lines)
{
    const auto same =
        std::ranges::find_if(steps, [&](const Step &one) { return one.stage == stage && one.lines == lines; });
    if (same != steps.end())
        same->servers << server;
    else
        steps.insert(std::ranges::upper_bound(std::as_const(steps), stage, {}, &Step::stage), {stage, {server}, lines});
}

QStringList cureLines(const Cure &cure)
{
    QStringList lines;
    int number = 0;
    for (const Cure::Step &step : cure.steps) {
        lines << QString() << printable(u"%1. %2"_s.arg(QString::number(++number), textOf(step)));
        for (const QString &line : step.lines)
            lines << u"    "_s + printable(line);
    }
    return lines;
}

void writeCure(JsonWriter &out, const Cure &cure)
{
    out.beginArray();
    for (const Cure::Step &step : cure.steps) {
        out.beginObject();
        out.text("action", wordsOf(step.stage).action);
        out.text("text", textOf(step));
        out.name("servers");
        writeTexts(out, namesOf(step));
        out.name("lines");
        writeTexts(out, step.lines);
        out.endObject();
    }
    out.endArray();
}

} // namespace baton
