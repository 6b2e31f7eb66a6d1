// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/doctorcommand.h"

#include "model/json/jsonlist.h"
#include "model/json/jsonwriter.h"
#include "model/json/wire.h"
#include "model/text/printable.h"
#include "model/topology/clusternaming.h"
#include "server/cli/tools/doctorrecords.h"
#include "server/cli/tools/rebuildtrials.h"
#include "server/cli/tools/reportedroutes.h"
#include "server/cli/verbs/service.h"
#include "server/config/reading/draft.h"
#include "server/config/reading/textfile.h"
#include "server/discovery/survey.h"
#include "server/mysql/remedies.h"
#include "server/mysql/servererror.h"
#include "server/publishing/destinations.h"
#include "server/steps/checks/logintrials.h"
#include "server/steps/checks/servertrial.h"
#include "server/steps/rebuild/binlogprogram.h"

#include <QProcessEnvironment>
#include <QTextStream>
#include <algorithm>
#include <unistd.h>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct Checkup {
    QList<std::pair<ClusterPtr, QList<Check>>> clusters; ///< worst first
    QHash<QString, Cure> cures;                          ///< by the name of the cluster
    QStringList silenced;
    int exitCode = kExitUnknown;

    QString status() const { return QStringList{u"ok"_s, u"warning"_s, u"critical"_s, u"unknown"_s}.at(exitCode); }
};

/// The exit code for a cluster's sorted results.
int exitCodeOf(const QList<Check> &checks)
{
    if (checks.isEmpty())
        return kExitDone;
    switch (checks.first().severity) {
    case CheckSeverity::Critical: return 2;
    case CheckSeverity::Warning: return 1;
    case CheckSeverity::Info: break;
    }
    return checks.first().rule == kUnknownRule ? kExitUnknown : kExitDone;
}

void sortWorstFirst(Checkup &checkup)
{
    const QList<int> worstFirst{2, 1, kExitUnknown, kExitDone};
    std::stable_sort(checkup.clusters.begin(), checkup.clusters.end(), [&](const auto &a, const auto &b) {
        return worstFirst.indexOf(exitCodeOf(a.second)) < worstFirst.indexOf(exitCodeOf(b.second));
    });
}

/// The cluster under the alias that the service would give it.
ClusterPtr withAlias(const ClusterPtr &cluster, const Settings &settings, const CliPorts &ports)
{
    Cluster named = *cluster;
    const ServerPtr master = cluster->master();
    QString alias = aliasByPattern(settings.clusterNameToAlias, cluster->name);
    if (master && master->observation.valid() && !settings.detectClusterAliasQuery.isEmpty()) {
        const ResultSet rows =
            ports.connect(settings, master->key())->ask(settings.detectClusterAliasQuery).sets.value(0);
        if (const QString asked = rows.isEmpty() ? QString() : rows.at(0, 0).value_or(QString()); !asked.isEmpty())
            alias = asked;
    }
    named.alias = alias.isEmpty() ? cluster->name : alias;
    return std::make_shared<const Cluster>(std::move(named));
}

/// `unreachable`: by name, the errors of those that are not asked again for other clusters.
QList<ProxyFacts> askProxies(const ClusterPtr &cluster, const DoctorRecords &records, const Settings &settings,
                             QHash<QString, Error> &unreachable, const ReportedRoutes &reported)
{
    if (!cluster->master())
        return {};
    const PublishedMaster entry = records.entryOf(cluster);
    QList<ProxyFacts> proxies = mistypedProxies(entry.name, settings, records.fleet());
    for (const DestinationSpec &spec : destinationsOf(settings)) {
        if (!spec.serves(entry.name))
            continue;
        const std::unique_ptr<Destination> destination = spec.open();
        Status route = unreachable.contains(spec.name) ? unreachable.value(spec.name)
                                                       : destination->checkRoute(settings.kvClusterMasterPrefix, entry);
        if (route.ok())
            route = destination->checkTraffic(entry);
        if (!route.ok() && isAway(route.error()))
            unreachable.insert(spec.name, route.error());
        proxies
            << (unreachable.contains(spec.name) ? std::nullopt : factsOf(spec, entry)).value_or(ProxyFacts{spec.name});
        if (!route.ok())
            proxies.last().error = route.error().message;
        else if (reported && proxies.last().error.isEmpty())
            proxies.last().error = reported(entry.name, spec.name);
    }
    return proxies;
}

/// The service does not try these, because repeated failures can lock an account.
void tryLogins(Session &session, const InstanceKey &key, const Settings &settings, const CliPorts &ports,
               bool isBatonsLogin, ServerConfig &config)
{
    if (!ports.link)
        return;
    const ServerJobs::Line line{key, ports.link(settings),
                                ports.connectForChange ? ports.connectForChange : ServerJobs::connectLink};
    config.getsClearTextPassword = sendsClearText(line);
    if (isBatonsLogin && !settings.doctorSilencedRules.contains(u"old-master-account"))
        config.deniedReplicationUser = deniedConfiguredUser(session, line, settings.policy);
}

/// `isBatonsLogin`: otherwise the login's privileges say nothing about a failover.
Survey surveyWithTrials(const Settings &settings, const QList<InstanceKey> &seeds, const CliPorts &ports,
                        bool isBatonsLogin)
{
    const SurveyTrial trial = [&](Session &session, const Instance &server, ServerConfig &config) {
        tryLogins(session, server.key, settings, ports, isBatonsLogin, config);
        ServerTrial found = server.isReplica() ? trialOfReplica(session, server, {}).value_or(ServerTrial())
                                               : trialOfMaster(session, server.version);
        if (!isBatonsLogin)
            found.missingRights.clear();
        return found;
    };
    return surveyClusters(
        seeds, settings, [&](const InstanceKey &key) { return ports.connect(settings, key); }, trial, ports.clock);
}

/// Whether the rebuild hooks are tried. If so, the process may end up as the service's user.
enum class HookTrial { Skipped, Run };

Checkup checkUp(Settings settings, const QList<InstanceKey> &seeds, const CliPorts &ports, bool isBatonsLogin,
                HookTrial trial = HookTrial::Skipped, const ReportedRoutes &reported = {})
{
    settings.mySqlTopologyReadTimeoutSeconds = settings.mySqlDiscoveryReadTimeoutSeconds;
    const DoctorRecords records(settings, ports.clock.wall());
    Survey survey = surveyWithTrials(settings, seeds + records.writersBeside(seeds), ports, isBatonsLogin);
    Checkup checkup;
    checkup.silenced = settings.doctorSilencedRules;
    checkup.silenced.removeDuplicates();
    const FleetSize fleet = fleetSizeOf(survey.clusters);
    const Policy policy = withBinlogPrograms(settings.policy);
    // With -user there may be no configuration that tells which replication account the service has.
    const QStringList skipped =
        checkup.silenced + (isBatonsLogin ? QStringList() : QStringList{u"old-master-account"_s});
    bool reachedAny = false;
    QHash<QString, Error> unreachable;
    QList<ClusterPtr> clusters;
    QHash<QString, QList<ProxyFacts>> proxies;
    for (const ClusterPtr &found : records.asRecorded(survey.clusters)) {
        clusters << records.withPlaces(*withAlias(found, settings, ports));
        proxies.insert(clusters.last()->name, askProxies(clusters.last(), records, settings, unreachable, reported));
    }
    if (trial == HookTrial::Run && !skipped.contains(kRebuildHookRule))
        addRebuildTrials(hookSettings(settings), clusters, survey.configs);
    for (const ClusterPtr &cluster : std::as_const(clusters)) {
        const Examination examination{*cluster,
                                      survey.configs,
                                      policy,
                                      skipped,
                                      fleet,
                                      problemsWithoutMarks(*cluster, policy, survey.rehearsal),
                                      proxies.value(cluster->name),
                                      records.protectionOf(*cluster),
                                      records.batonSites(*cluster),
                                      records.durabilityOf(*cluster)};
        checkup.clusters.append({cluster, checkCluster(examination)});
        checkup.cures.insert(cluster->name, cureOf(examination));
        reachedAny |=
            std::ranges::any_of(cluster->servers, [](const ServerPtr &one) { return one->observation.valid(); });
    }
    sortWorstFirst(checkup);
    if (reachedAny)
        checkup.exitCode = exitCodeOf(checkup.clusters.first().second);
    return checkup;
}

QStringList serverNamesOf(const Cluster &cluster)
{
    QStringList names;
    for (const ServerPtr &server : cluster.servers)
        names << server->key().toString();
    return names;
}

/// The summary comes first, because monitoring systems show the first line.
QString checkupText(const Checkup &checkup)
{
    QStringList lines;
    QHash<QString, int> counts;
    for (const auto &[cluster, checks] : checkup.clusters) {
        lines << QString() << printable(u"Cluster %1 (%2)"_s.arg(cluster->name, serverNamesOf(*cluster).join(u", ")));
        lines << (checks.isEmpty()
                      ? QStringList{u"  No problem found in the settings. `baton status` shows the state."_s}
                      : checkLines(checks));
        for (const Check &check : checks)
            ++counts[check.rule == kUnknownRule ? check.rule : toString(check.severity)];
    }
    QStringList summary;
    for (const QString &kind : {u"critical"_s, u"warning"_s, u"unknown"_s, u"info"_s})
        summary << QString::number(counts.value(kind)) + u' ' + kind;
    lines.prepend(checkup.status().toUpper() + u": "_s + summary.join(u", "));
    if (std::ranges::any_of(checkup.cures, [](const Cure &cure) { return cure.steps.size() > 1; }))
        lines
            << QString()
            << u"`baton doctor remedies`, with the same flags, prints all remedies in their order. `baton prepare` carries them out."_s;
    if (!checkup.silenced.isEmpty())
        lines << QString() << u"Silenced: "_s + checkup.silenced.join(u", ");
    return lines.join(u'\n');
}

QString remediesText(const Checkup &checkup)
{
    QStringList lines;
    for (const auto &[cluster, checks] : checkup.clusters) {
        const QStringList steps = cureLines(checkup.cures.value(cluster->name));
        lines << QString() << printable(u"Cluster %1 (%2)"_s.arg(cluster->name, serverNamesOf(*cluster).join(u", ")))
              << (steps.isEmpty() ? QStringList{u"  There is nothing to do."_s} : steps);
    }
    return lines.mid(1).join(u'\n');
}

QString checkupJson(const Checkup &checkup, bool withRemedies)
{
    JsonWriter out;
    out.beginObject();
    out.text("status", checkup.status());
    out.name("silenced");
    writeTexts(out, checkup.silenced);
    out.name("clusters");
    out.beginArray();
    for (const auto &[cluster, checks] : checkup.clusters) {
        out.beginObject();
        out.text("cluster", cluster->name);
        out.name("servers");
        writeTexts(out, serverNamesOf(*cluster));
        out.name("checks");
        writeChecks(out, checks);
        if (withRemedies) {
            out.name("steps");
            writeCure(out, checkup.cures.value(cluster->name));
        }
        out.endObject();
    }
    out.endArray();
    out.endObject();
    return QString::fromUtf8(out.result());
}

QString doctorRulesJson()
{
    const auto writeRule = [](JsonWriter &out, const QString &line) {
        out.beginObject();
        out.text("rule", line.section(u' ', 0, 0));
        out.text("finds", line.section(u' ', 1).trimmed());
        out.endObject();
    };
    return QString::fromUtf8(jsonList(doctorRulesText().split(u'\n', Qt::SkipEmptyParts), writeRule)) + u'\n';
}

/// The file may belong to a service on another host, so problems with keys that the doctor does not use are no obstacle.
Result<Settings> readDoctorSettings(const QString &file)
{
    static const QRegularExpression used(
        u"^(MySQL(Topology|Connect|Discovery)|Discovery|DefaultInstancePort|Doctor|Durability|FailoverBrake|PromotionIgnore|EnforceExact|ReplicationCredentials|SkipMaxScale)|PseudoGTID"_s,
        QRegularExpression::CaseInsensitiveOption);
    Draft draft =
        readSettings(file.isEmpty() ? QStringList() : QStringList{file}, QProcessEnvironment::systemEnvironment());
    for (const QString &key : std::as_const(draft.wrong)) {
        if (!draft.isIncomplete && !used.match(key).hasMatch())
            draft.problems.removeIf(
                [&](const QString &problem) { return problem.startsWith(draft.sentence(key, {})); });
    }
    BATON_CHECK(draft.verdict());
    fillPolicy(draft.settings);
    return draft.settings;
}

Result<Settings> doctorSettings(const Arguments &arguments)
{
    const bool hasUser = arguments.given.contains(u"user");
    BATON_TRY(settings,
              hasUser && arguments.config.isEmpty() ? Result<Settings>(Settings())
                                                    : readDoctorSettings(arguments.config));
    if (hasUser) {
        settings.mySqlTopologyUser = arguments.user;
        settings.mySqlTopologyPassword = qEnvironmentVariable("MYSQL_PWD");
        settings.serverAccounts.clear();
        // Without a configuration, nothing is known of how a service would find the replicas.
        settings.discoverByShowSlaveHosts |= arguments.config.isEmpty();
    }
    if (settings.mySqlTopologyUser.isEmpty() && settings.serverAccounts.isEmpty())
        return Error{
            ErrorCode::InvalidArgument,
            u"no login for the servers: give -user NAME and -password-file FILE, or -config FILE with MySQLTopologyUser"_s};
    if (arguments.given.contains(u"password-file")) {
        const Result<QByteArray> bytes = readSmallFile(arguments.passwordFile);
        if (!bytes) // without the name, which may be the password itself
            return Error{ErrorCode::InvalidArgument, u"-password-file: "_s + bytes.error().message};
        settings.mySqlTopologyPassword = TextFile::decode(*bytes, u'a').text.section(u'\n', 0, 0);
    }
    for (const QString &rule : splitInstances(arguments.silence)) {
        if (const QString problem = silencingProblem(rule); !problem.isEmpty())
            return Error{ErrorCode::InvalidArgument, u"-silence: "_s + problem};
        settings.doctorSilencedRules << rule;
    }
    return settings;
}

/// The usual remedy for a refused login names configuration keys, which -user overrides.
void nameLoginFlags(Checkup &checkup)
{
    for (auto &cluster : checkup.clusters) {
        for (Check &check : cluster.second)
            check.remedy =
                QString(check.remedy)
                    .replace(
                        remedyFor(kAccessDenied),
                        u"check -user, -password-file or MYSQL_PWD, and that this account may connect from here"_s);
    }
}

bool wantsRemedies(const Arguments &arguments)
{
    return arguments.positional.value(1) == u"remedies";
}

/// The servers that the service has in that cluster, or without a name all of them.
Result<QStringList> serversOfService(const QString &name, verbs::Call &call)
{
    BATON_TRY(service, verbs::Service::find(call));
    BATON_TRY(clusters,
              name.isEmpty() ? service.get(u"clusters-info"_s)
                             : Result<QJsonValue>(QJsonArray{QJsonObject{{u"ClusterName"_s, name}}}));
    QStringList names;
    for (const QJsonValue cluster : clusters.toArray()) {
        BATON_TRY(servers, service.get(u"cluster/"_s + verbs::encoded(cluster[u"ClusterName"].toString())));
        for (const QJsonValue server : servers.toArray())
            names << verbs::nameOf(server[u"Key"]);
    }
    if (names.isEmpty())
        return Error{ErrorCode::NotFound, u"The service knows no such servers. `baton status` lists the clusters."_s};
    return names;
}

/// The servers of the cluster with that alias or name. Any other `host:port` is a server. ORCHESTRATOR_API may be set for other commands,
/// and the doctor must work while the service is down, so the backend is asked if that service does not tell.
Result<QStringList> serversOfCluster(const QString &name, const Settings &settings, verbs::Call &call)
{
    QString serviceError;
    if (call.arguments.config.isEmpty() && !clientEnvironment().value(u"ORCHESTRATOR_API"_s).isEmpty()) {
        Result<QStringList> told = serversOfService(name, call);
        if (told)
            return told;
        serviceError = u"\nORCHESTRATOR_API: "_s + told.error().message.section(u'\n', 0, 0);
    }
    const DoctorRecords records(settings, call.ports.clock.wall());
    if (const ClusterPtr cluster = records.fleet().findCluster(name))
        return serverNamesOf(*cluster);
    if (name.contains(u':'))
        return QStringList{name};
    return Error{ErrorCode::NotFound,
                 u"The backend has no cluster '%1', or cannot be read from here. `baton status` lists the clusters, "
                 "and -i HOST:PORT names a server.%2"_s.arg(name, serviceError)};
}

QStringList defaultSeeds(const Arguments &arguments, const Settings &settings)
{
    const bool isConfigured = !arguments.given.contains(u"user") || !arguments.config.isEmpty();
    const QStringList known = settings.discoverySeeds.isEmpty() && isConfigured ? DoctorRecords::storedServers(settings)
                                                                                : settings.discoverySeeds;
    return known.isEmpty() ? QStringList{u"127.0.0.1"_s} : known;
}

Result<QStringList> requestedServers(const QStringList &clusters, const Settings &settings, verbs::Call &call)
{
    const Arguments &arguments = call.arguments;
    if (arguments.given.contains(u"i"))
        return splitInstances(arguments.instance);
    if (!arguments.api.isEmpty())
        return serversOfService(clusters.value(0), call);
    return clusters.isEmpty() ? defaultSeeds(arguments, settings) : serversOfCluster(clusters.first(), settings, call);
}

Result<Checkup> requestedCheckup(const Arguments &arguments, const Streams &streams, const CliPorts &ports)
{
    const QStringList clusters = arguments.positional.mid(wantsRemedies(arguments) ? 2 : 1);
    if (clusters.size() + int(arguments.given.contains(u"i")) > 1)
        return Error{ErrorCode::InvalidArgument, u"doctor takes one cluster, or servers with -i"_s};
    static const QStringList flags =
        u"config i user password-file silence output api auth b headers-auth e"_s.split(u' ');
    for (const QString &flag : arguments.given) {
        if (!flags.contains(flag))
            return Error{ErrorCode::InvalidArgument, u"doctor does not use -%1; see `baton help doctor`"_s.arg(flag)};
    }
    BATON_TRY(settings, doctorSettings(arguments));
    verbs::Call call{*findWord(u"doctor"_s), arguments, streams, ports, {streams.err, STDIN_FILENO, false}};
    BATON_TRY(names, requestedServers(clusters, settings, call));
    if (names.isEmpty())
        return Error{ErrorCode::InvalidArgument, u"-i is empty: it names no server"_s};
    QList<InstanceKey> seeds;
    for (const QString &name : std::as_const(names)) {
        BATON_TRY(key, InstanceKey::parse(name, int(settings.defaultInstancePort)));
        seeds << key;
    }
    Checkup checkup = checkUp(settings, seeds, ports, !arguments.given.contains(u"user"), HookTrial::Run,
                              reportedRoutes(arguments, ports));
    if (arguments.given.contains(u"user"))
        nameLoginFlags(checkup);
    return checkup;
}

} // namespace

int runDoctor(const Arguments &arguments, const Streams &streams, const CliPorts &ports)
{
    if (arguments.positional.mid(1) == QStringList{u"rules"_s}) {
        streams.out << (arguments.wantsJson() ? doctorRulesJson() : doctorRulesText());
        return kExitDone;
    }
    const Result<Checkup> checkup = requestedCheckup(arguments, streams, ports);
    if (!checkup) {
        streams.err << checkup.error().message << u'\n';
        return kExitUnknown;
    }
    if (arguments.json || arguments.wantsJson())
        streams.out << checkupJson(*checkup, wantsRemedies(arguments)) << u'\n';
    else
        streams.out << (wantsRemedies(arguments) ? remediesText(*checkup) : checkupText(*checkup)) << u'\n';
    return checkup->exitCode;
}

int printCheckup(const Settings &settings, const QList<InstanceKey> &seeds, const Streams &streams,
                 const CliPorts &ports)
{
    const Checkup checkup = checkUp(settings, seeds, ports, true);
    streams.out << checkupText(checkup) << u'\n';
    return checkup.exitCode;
}

QList<ExaminedCluster> examineClusters(const Settings &settings, QList<InstanceKey> seeds, const CliPorts &ports)
{
    for (const QString &name : seeds.isEmpty() ? defaultSeeds({}, settings) : QStringList()) {
        if (const Result<InstanceKey> key = InstanceKey::parse(name, int(settings.defaultInstancePort)))
            seeds << *key;
    }
    const Checkup checkup = checkUp(settings, seeds, ports, false);
    QList<ExaminedCluster> all;
    for (const auto &[cluster, checks] : checkup.clusters)
        all.append({cluster, checks, checkup.cures.value(cluster->name)});
    return all;
}

} // namespace baton
