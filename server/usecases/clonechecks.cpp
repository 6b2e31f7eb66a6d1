// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/clonechecks.h"

#include "model/topology/skippedtransactions.h"
#include "server/mysql/heldrights.h"
#include "server/steps/sessions/clientsessions.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr Duration kTimeLimit = 10s;

/// The tables whose rows the clone plugin does not copy, without those that keep no rows on the server's disk.
Result<QStringList> tablesNotCloned(ServerJob &job)
{
    constexpr int kNamed = 5;
    const Answer answer = job.link.ask(
        u"SELECT CONCAT(TABLE_SCHEMA, '.', TABLE_NAME) AS name FROM information_schema.TABLES WHERE TABLE_SCHEMA <> 'mysql' "
        "AND ENGINE NOT IN ('InnoDB', 'PERFORMANCE_SCHEMA', 'MEMORY', 'BLACKHOLE', 'FEDERATED', 'MRG_MYISAM') "
        "ORDER BY name LIMIT %1"_s.arg(kNamed + 1));
    if (answer.error)
        return *answer.error;
    QStringList names;
    for (qsizetype row = 0; row < answer.sets.first().size(); ++row)
        names << (row < kNamed ? answer.sets.first().text(u"name", row) : u"..."_s);
    // information_schema lists only the tables on which the account has a privilege.
    if (const QString grant = missingGrant(job.link, u"SHOW VIEW"_s); names.isEmpty() && !grant.isEmpty())
        return Error{ErrorCode::Refused, u"Baton needs this privilege there: "_s + grant};
    return names;
}

/// Changes the step that would remove the tag of an unfinished rebuild.
void tagAsIncomplete(Plan &plan)
{
    for (Stage &stage : plan.stages) {
        for (Step &step : stage.steps) {
            if (step.text.section(u'=', 0, 0) != kSkippedTag)
                continue;
            step.kind = StepKind::PutTag;
            step.text = u"%1=%2"_s.arg(kSkippedTag, kEmptyTables);
            step.why = Phrase(u"A failover avoids it until it is rebuilt, or you remove this tag.");
        }
    }
}

Status checkAllIsCopied(ServerJobs &jobs, Plan &plan, const InstanceKey &donor)
{
    const Result<QStringList> tables = jobs.with<QStringList>(donor, kTimeLimit, tablesNotCloned);
    if (!tables.ok()) {
        plan.warn(u"clone-engines-unknown",
                  u"tables that do not use InnoDB would arrive empty, and Baton cannot tell whether %1 has any: %2"_s,
                  {donor.toString(), tables.error().message});
        return Done{};
    }
    if (tables->isEmpty())
        return Done{};
    const Error refusal = cannotPlan(
        u"clone-omits-tables",
        u"a clone copies only InnoDB tables, so these of %1 would arrive empty: %2. Convert them to InnoDB, or copy with "
        "a hook. If you do not need their rows: `baton rebuild %3 --force`"_s,
        {donor.toString(), tables->join(u", "), plan.order.server.toString()});
    if (!plan.order.force)
        return refusal;
    plan.warn(u"clone-omits-tables", u"these tables do not use InnoDB, and will arrive empty: %1"_s,
              {tables->join(u", ")});
    tagAsIncomplete(plan);
    return Done{};
}

/// The clone begins by dropping the tables, and waits without a limit for their locks.
Status checkNothingHoldsLocks(ServerJobs &jobs, const InstanceKey &server)
{
    const auto ask = [](ServerJob &job) -> Result<BlockingSessions> {
        BATON_CHECK(job.look());
        return writersInTheWay(job.link, job.instance.version);
    };
    const QStringList holders = jobs.with<BlockingSessions>(server, kTimeLimit, ask).valueOr({}).texts;
    if (holders.isEmpty())
        return Done{};
    return cannotPlan(u"clone-would-wait", u"the clone would wait for %2. End that on %1, and try again"_s,
                      {server.toString(), nameSessions(holders)});
}

/// Under a durability policy, Baton must keep the copy from replicating when it restarts.
void warnOfCloneStart(ServerJobs &jobs, Plan &plan, const Instance &donor)
{
    if (plan.managedMasters.isEmpty() || !donor.isReplica())
        return;
    const QString source = donor.replication.master.toString();
    const auto askRemedy = [](ServerJob &job) -> Result<QString> {
        BATON_CHECK(job.look());
        if (!job.instance.version.isAtLeast(8, 0, 26))
            return u"put skip_slave_start into its my.cnf until the rebuild has ended"_s;
        const QString grant = missingGrant(job.link, u"PERSIST_RO_VARIABLES_ADMIN"_s);
        return grant.isEmpty() ? grant : u"Baton needs this privilege there: "_s + grant;
    };
    if (const QString remedy = jobs.with<QString>(plan.order.server, kTimeLimit, askRemedy).valueOr({});
        !remedy.isEmpty())
        plan.warn(u"clone-may-acknowledge",
                  u"%1 will connect to %2 when it restarts. If that master is replaced during the copy and still runs, "
                  "acknowledged writes can be lost. To prevent that, %3"_s,
                  {plan.order.server.toString(), source, remedy});
}

} // namespace

Result<Plan> withCloneChecked(ServerJobs &jobs, Plan plan, const FleetSnapshot &fleet)
{
    const ServerPtr donor = fleet.find(donorOf(plan, StepKind::Clone));
    if (!donor)
        return plan;
    BATON_CHECK(checkAllIsCopied(jobs, plan, donor->key()));
    warnOfCloneStart(jobs, plan, donor->instance);
    BATON_CHECK(checkNothingHoldsLocks(jobs, plan.order.server));
    return plan;
}

} // namespace baton
