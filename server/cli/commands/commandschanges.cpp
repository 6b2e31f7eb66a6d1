// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "server/cli/arguments/checkflags.h"
#include "server/cli/commands/command.h"
#include "server/cli/output/jsonoutput.h"
#include "server/cli/output/plantext.h"
#include "server/config/settings.h"
#include "server/core/log.h"
#include "server/core/printedoutput.h"
#include "server/core/systemuser.h"
#include "server/steps/checks/freshlook.h"
#include "server/store/tables/instancetable.h"
#include "server/usecases/changing.h"
#include "server/usecases/json/recordjson.h"

#include <QFileInfo>
#include <QProcessEnvironment>
#include <QSysInfo>
#include <QUuid>
#include <pwd.h>
#include <unistd.h>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A command has no feed, so there are no readers of events.
class NoEvents final : public EventSink
{
public:
    void publish(Event) override {}
};

/// The service could not write to the files that root or its hooks create. Its user is the one who owns the SQLite file, or else the
/// state directory of the packaged service, which also exists while that is stopped.
Status leaveRoot(const Settings &settings)
{
    const QFileInfo owned(settings.usesSqlite() ? settings.sqlite3DataFile : u"/var/lib/baton"_s);
    const passwd *user =
        ::geteuid() == 0 && owned.exists() && owned.ownerId() != 0 ? ::getpwuid(owned.ownerId()) : nullptr;
    if (!user || (becomeUser(*user) && (::access(".", X_OK) == 0 || ::chdir("/") == 0)))
        return Done{};
    return Error{ErrorCode::Forbidden,
                 u"cannot become the user %1; run this as the service's user"_s.arg(owned.owner())};
}

/// Becomes the service's user, and returns the policy as that user has it: a default directory may be in the user's home.
Result<Policy> policyAsServiceUser(const Settings &settings)
{
    const auto dataDirectory = []() -> QString {
        return QFileInfo(defaultSqliteFile(QProcessEnvironment::systemEnvironment())).path() + u'/';
    };
    static const QString ofCaller = dataDirectory(); // a command may run for several servers
    BATON_CHECK(leaveRoot(settings));
    Policy policy = settings.policy;
    if (policy.savedTransactionsDirectory.startsWith(ofCaller))
        policy.savedTransactionsDirectory.replace(0, ofCaller.size(), dataDirectory());
    return policy;
}

/// Changes topologies from the command line, also while a service runs on the same backend.
class CliChanges
{
public:
    CliChanges(const CommandContext &context, const Policy &policy)
        : m_context(context)
        , m_connect(context.connectForChange ? context.connectForChange : ServerJobs::connectLink)
        , m_plans(context.database, PlanOwner{QSysInfo::machineHostName(), m_token, false})
        , m_requests(context.database)
        , m_audit(context.database)
        , m_decisions(context.database)
        , m_hooks(hookSettings(context.settings))
        , m_changes({context.clock,
                     m_pool,
                     m_plans,
                     m_requests,
                     m_claims,
                     {context.database, context.clock},
                     m_audit,
                     m_decisions,
                     m_events,
                     m_hooks,
                     QSysInfo::machineHostName(),
                     m_token,
                     [&context] { return context.stored.fleet; },
                     [this](const QList<InstanceKey> &keys) { store(keys); },
                     {},
                     {},
                     m_connect},
                    context.link(context.settings), policy)
    {
    }
    TopologyChanges *operator->() { return &m_changes; }

private:
    /// Stores the changed servers as they are now, so that the next reader of the backend does not see them as they were.
    void store(const QList<InstanceKey> &keys)
    {
        ServerJobs jobs(m_context.clock, m_pool, m_context.link(m_context.settings), m_connect);
        FleetSnapshot fleet = m_context.fleet();
        QSet<InstanceKey> asked;
        lookAt(jobs, keys, fleet, asked);
        QList<ServerPtr> servers;
        for (const InstanceKey &key : std::as_const(asked))
            servers << fleet.find(key);
        if (const Status saved = InstanceTable(m_context.database).saveAll(servers); !saved.ok())
            logError(u"Cannot record the servers as they are now: %1"_s.arg(saved.error().message));
    }

    const CommandContext &m_context;
    const ServerJobs::Connect m_connect;
    const QString m_token = QUuid::createUuid().toString(QUuid::Id128);
    WorkerPool m_pool{16};
    PlanTable m_plans;
    RequestTable m_requests;
    PlanClaims m_claims;
    AuditTable m_audit;
    StoreDecisionLog m_decisions;
    const HookRunner m_hooks;
    NoEvents m_events;
    TopologyChanges m_changes;
};

void printMoved(const CommandContext &context, const ChangeEnd &end)
{
    for (const InstanceKey &key : end.moved)
        print(context, key);
}

/// `db3:3306<db2:3306`
void printBelow(const CommandContext &context, const ChangeEnd &end)
{
    context.out << end.plan.order.server.toString() << u'<' << end.plan.moves.last().to.toString() << u'\n';
}

void printPointed(const CommandContext &context, const ChangeEnd &end)
{
    const InstanceKey master =
        end.plan.order.destination.isValid() ? end.plan.order.destination : end.plan.order.server;
    for (const InstanceKey &key : end.moved)
        context.out << key.toString() << u'<' << master.toString() << u'\n';
}

void printCounts(const CommandContext &context, const ChangeEnd &end, const QString &form)
{
    context.out << form.arg(end.plan.order.destination.toString())
                       .arg(end.plan.moves.size() - end.moved.size())
                       .arg(end.moved.size());
}

void printAsClient(const CommandContext &context, const ChangeEnd &end, ChangeRoute::Answer answer)
{
    switch (answer) {
    case ChangeRoute::Answer::Server: return print(context, end.plan.order.server);
    case ChangeRoute::Answer::Place: return printBelow(context, end);
    case ChangeRoute::Answer::Moved: return printMoved(context, end);
    case ChangeRoute::Answer::Destination: return print(context, end.plan.order.destination);
    case ChangeRoute::Answer::Recovery:
    case ChangeRoute::Answer::Promoted: return print(context, end.recovery.successor);
    case ChangeRoute::Answer::Value: context.out << end.plan.order.value << u'\n';
    }
}

void printResult(const CommandContext &context, const ChangeEnd &end, const ChangeCommand &command)
{
    using Printed = ChangeCommand::Printed;
    switch (command.printed) {
    case Printed::AsClient: return printAsClient(context, end, command.route.answer);
    case Printed::Server: return print(context, end.plan.order.server);
    case Printed::Moved: return printMoved(context, end);
    case Printed::MovedBelow: return printPointed(context, end);
    case Printed::RegroupCounts: return printCounts(context, end, u"%1 lost: %2, trivial: 0, pseudo-gtid: %3\n"_s);
    case Printed::GtidCounts: return printCounts(context, end, u"%1 lost: %2, moved: %3\n"_s);
    case Printed::MasterAndBinlog:
        print(context, end.recovery.successor);
        context.out << end.recovery.successorBinlog.toString() << u'\n';
    }
}

/// `-alias`, where a command has it, stands for the master of that cluster.
Result<InstanceKey> serverMeant(const CommandContext &context)
{
    if (context.arguments.alias.isEmpty() || context.instance)
        return exactKey(context);
    BATON_TRY(cluster, neededCluster(context));
    if (const ServerPtr master = cluster->master())
        return master->key();
    return Error{ErrorCode::NotFound, u"cluster %1 has no master"_s.arg(cluster->name)};
}

void publishOrSay(const CommandContext &context, const InstanceKey &promoted)
{
    if (const Status published = publishPromoted(context, promoted); !published)
        logError(
            u"Applications may not find the new master: %1. Start the service, or run submit-masters-to-kv-stores."_s
                .arg(published.error().message));
}

/// What a command is given besides its servers.
Result<QString> valueGiven(const CommandContext &context)
{
    const CommandSpec &spec = *findCommand(context.command);
    if (looksAt(spec, u"session"_s))
        return context.arguments.session;
    if (!looksAt(spec, u"duration"_s))
        return context.arguments.binlog;
    if (context.arguments.duration.isEmpty())
        return QString();
    BATON_TRY(delay, givenDuration(context));
    return QString::number(std::chrono::duration_cast<std::chrono::seconds>(delay).count());
}

Result<ChangeOrder> orderGiven(const CommandContext &context)
{
    BATON_TRY(server, serverMeant(context));
    ChangeOrder order{context.command, server, {}, context.arguments.pattern, context.originator};
    BATON_TRY(value, valueGiven(context));
    order.value = value;
    CommandContext destination = context;
    destination.instance =
        context.arguments.destination.isEmpty() ? context.arguments.sibling : context.arguments.destination;
    if (!destination.instance->isEmpty()) {
        BATON_TRY(key, exactKey(destination));
        order.destination = key;
    }
    return order;
}

Status change(const CommandContext &context)
{
    if (!context.link)
        return Error{ErrorCode::Internal, u"this program was built without the means to change servers"_s};
    BATON_TRY(order, orderGiven(context));
    BATON_TRY(policy, policyAsServiceUser(context.settings));
    CliChanges changes(context, policy);
    if (context.arguments.dryRun) {
        BATON_TRY(plan, changes->preview(order));
        if (context.json)
            return printJson(context, planToJson(plan));
        context.out << planText(plan, context.arguments.config) << u'\n';
        return Done{};
    }
    const ChangeEnd end = changes->carryOut(order, context.arguments.confirm);
    const ChangeCommand &command = *changeCommand(context.command);
    const bool recovers = command.route.answer == ChangeRoute::Answer::Promoted;
    if (recovers && context.fleet().find(order.server) && !end.status.ok()
        && end.status.error().code == ErrorCode::NotFound) {
        logError(end.status.error().message); // as upstream: nothing to recover from is no failure
        return Done{};
    }
    if (!end.remarks.isEmpty()) { // warnings are shown only with -verbose
        PrintedOutput errors(stderr);
        QTextStream(&errors) << end.remarks.join(u'\n') << u'\n';
    }
    BATON_CHECK(end.status);
    if (end.plan.stages.isEmpty())
        logWarning(end.plan.summary);
    for (const QString &warning : end.plan.warnings)
        logWarning(warning);
    for (const QString &error : end.errors)
        logError(QStringLiteral("partly done: %1").arg(error));
    printResult(context, end, command);
    publishOrSay(context, end.plan.successor);
    return Done{};
}

} // namespace

QList<CommandFunction> changeFunctions()
{
    QList<CommandFunction> functions;
    for (const ChangeCommand &command : changeCommands()) {
        if (*command.section)
            functions << CommandFunction{command.name, change};
    }
    return functions;
}

} // namespace baton
