// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/init/initcommand.h"

#include "model/doctor/doctor.h"
#include "model/durability/eligibility.h"
#include "model/topology/clusternaming.h"
#include "model/topology/identity.h"
#include "server/cli/init/accountsetup.h"
#include "server/cli/init/clustersearch.h"
#include "server/cli/init/configtext.h"
#include "server/cli/tools/doctorcommand.h"

#include <QFile>
#include <QFileInfo>
#include <QSysInfo>
#include <QTextStream>
#include <thread>
#include <unistd.h>

namespace baton::init {

using namespace Qt::StringLiterals;

namespace {

Status checkUsage(const Arguments &arguments, bool isInteractive)
{
    const auto wrong = [](const QString &text) { return Error{ErrorCode::InvalidArgument, text}; };
    const QStringList known =
        u"config i alias user host password-file admin-user admin-password-file auto-failover durability output"_s
            .split(u' ');
    for (const FlagSpec &spec : flagSpecs()) {
        const QString name = QString::fromLatin1(spec.name);
        if (!arguments.given.contains(name))
            continue;
        if (!known.contains(name))
            return wrong(u"init does not take -%1."_s.arg(name));
        if ((arguments.*std::get<QString Arguments::*>(spec.member)).isEmpty())
            return wrong(u"-%1 is empty."_s.arg(name));
    }
    if (arguments.positional.size() > 1)
        return wrong(u"init is followed by flags, not by '%1'."_s.arg(arguments.positional.at(1)));
    if (arguments.dryRun || arguments.noop)
        return wrong(u"init takes neither -dry-run nor -noop. Without -yes it shows each change first."_s);
    if (arguments.json)
        return wrong(u"init does not take -json."_s);
    if (!QStringList{QString(), u"yes"_s, u"no"_s}.contains(arguments.autoFailover))
        return wrong(u"-auto-failover is yes or no, not '%1'."_s.arg(arguments.autoFailover));
    if (!arguments.durability.isEmpty() && !parseDurabilityPolicy(arguments.durability))
        return wrong(u"-durability is lossless, strict or unmanaged, not '%1'."_s.arg(arguments.durability));
    if (arguments.host.contains(u'@'))
        return wrong(u"-host is a host name or pattern, such as 10.0.%."_s);
    if (!isInteractive && arguments.instance.isEmpty())
        return wrong(u"Without a terminal, name a server with -i HOST:PORT."_s);
    return arguments.alias.isEmpty() ? Status(Done{}) : checkAlias(arguments.alias);
}

/// The configuration with the settings that withCluster() is going to write, so that servers get the names that the service will use.
Result<ConfigFile> prepareConfig(const Arguments &arguments)
{
    BATON_TRY(config, openConfig(arguments.config));
    Settings &settings = config.settings;
    if (!settings.serverAccounts.isEmpty())
        return Error{ErrorCode::Conflict,
                     u"%1 has logins per server, which init cannot extend. "
                     "Use `baton grants` and `baton discover`."_s.arg(config.path)};
    if (!config.hasLogin() && !settings.isGiven(u"MySQLHostnameResolveMethod"_s))
        settings.mySqlHostnameResolveMethod = u"none"_s;
    settings.discoverByShowSlaveHosts = true;
    settings.mySqlTopologyReadTimeoutSeconds = 30; // a user is waiting
    return config;
}

/// Finds the cluster with Baton's account, which may still be on its way to the replicas.
FoundCluster awaitCluster(const QList<InstanceKey> &starts, const Settings &settings, const CliPorts &ports)
{
    const auto ignored =
        hostAndPortFilters(settings.discoveryIgnoreHostnameFilters + settings.discoveryIgnoreReplicaHostnameFilters);
    const ReadServer read = [&](const InstanceKey &key) -> Result<Instance> {
        BATON_TRY(server, ports.probe(settings, key));
        server.instance.replicas.removeIf(
            [&ignored](const InstanceKey &replica) { return hostMatches(ignored, replica); });
        return server.instance;
    };
    const Mono deadline = ports.clock.now() + 10s;
    for (;;) {
        FoundCluster found = findCluster(starts, read);
        const bool isPending = std::any_of(found.failures.cbegin(), found.failures.cend(),
                                           [](const Error &error) { return error.code == ErrorCode::Refused; })
            || std::any_of(found.servers.cbegin(), found.servers.cend(),
                           [](const Instance &server) { return !server.refused.isEmpty(); });
        if (!isPending || ports.clock.now() >= deadline)
            return found;
        std::this_thread::sleep_for(1s);
    }
}

void showCluster(const FoundCluster &found, const Dialog &dialog)
{
    dialog.say(u"\nServers found:"_s);
    for (const Instance &server : found.servers) {
        const QString role = server.isReplica() ? u"replica of %1"_s.arg(server.replication.master.toString())
            : server.belongsToGroup()           ? u"group member"_s
                                                : u"master"_s;
        dialog.say(u"  %1  %2  %3"_s.arg(server.key.toString(), server.version.text(), role));
    }
    for (const Error &failure : found.failures) {
        const QString remedy =
            u"Baton's account has not arrived there. Check that server's replication, lag and filters, and run baton init again."_s;
        constexpr int kPluginNotLoaded = 1524; // MySQL 8.4 draws a plugin at random for an unknown account
        dialog.say(
            u"Warning: "_s
            + (isLoginDenied(failure) || failure.native == kPluginNotLoaded ? withRemedy(failure, remedy) : failure)
                  .message);
    }
}

/// What DetectClusterAliasQuery returns on the master; empty if that is nothing.
QString aliasByQuery(const FoundCluster &found, const Settings &settings, const CliPorts &ports)
{
    const auto master = std::ranges::find_if(found.servers, [](const Instance &one) { return !one.isReplica(); });
    if (settings.detectClusterAliasQuery.isEmpty() || master == found.servers.cend())
        return {};
    const ResultSet rows = ports.connect(settings, master->key)->ask(settings.detectClusterAliasQuery).sets.value(0);
    return rows.isEmpty() ? QString() : rows.at(0, 0).value_or(QString());
}

Result<QString> chooseAlias(const FoundCluster &found, const Arguments &arguments, const ConfigFile &config,
                            const Dialog &dialog)
{
    const QMap<QString, QString> &aliases = config.settings.clusterNameToAlias;
    for (const InstanceKey &address : found.addresses) {
        QString known = aliasByPattern(aliases, address.toString());
        if (known.isEmpty())
            continue;
        // The backend and the settings of proxies may refer to the name, too.
        if (!arguments.alias.isEmpty() && arguments.alias != known)
            return Error{
                ErrorCode::Conflict,
                u"ClusterNameToAlias in %1 names this cluster '%2', and init renames nothing. Leave out -alias."_s.arg(
                    config.path, known)};
        dialog.say(u"The cluster is named %1."_s.arg(known));
        return known;
    }
    for (;;) {
        BATON_TRY(alias,
                  arguments.alias.isEmpty() ? dialog.ask(u"Cluster name"_s, u"main"_s) : Result(arguments.alias));
        const Status usable = aliases.values().contains(alias)
            ? Error{ErrorCode::Conflict, u"Another cluster is named '%1'. Choose another name (-alias)."_s.arg(alias)}
            : checkAlias(alias);
        if (usable)
            return alias;
        if (!dialog.isInteractive() || !arguments.alias.isEmpty())
            return usable.error();
        dialog.say(usable.error().message);
    }
}

/// One address for each server: the configured one, if an earlier run has found it under another name.
QList<InstanceKey> seedsOf(const FoundCluster &found, const QString &alias, const Settings &settings,
                           const CliPorts &ports)
{
    QHash<size_t, InstanceKey> configured;
    for (const QString &seed : settings.discoverySeeds) {
        const InstanceKey key = InstanceKey::parse(seed, int(settings.defaultInstancePort)).valueOr({});
        if (aliasByPattern(settings.clusterNameToAlias, key.toString()) != alias)
            continue;
        if (const Result<Server> server = ports.probe(settings, key); server && identityOf(server->instance) != 0)
            configured.insert(identityOf(server->instance), key);
    }
    QList<InstanceKey> seeds;
    for (const Instance &server : found.servers)
        seeds << configured.value(identityOf(server), server.key);
    return seeds;
}

/// Whether the cluster gets an entry of its own in RecoverMasterClusterFilters.
Result<bool> chooseFailover(const ClusterSetup &cluster, const Arguments &arguments, const ConfigFile &config,
                            const Dialog &dialog)
{
    QStringList others = config.settings.recoverMasterClusterFilters;
    const bool isListed = others.removeAll(u"alias=%1"_s.arg(cluster.alias)) > 0;
    const bool isCovered =
        std::any_of(cluster.addresses.cbegin(), cluster.addresses.cend(),
                    [&](const InstanceKey &key) { return clusterMatches(others, key.toString(), cluster.alias, {}); });
    BATON_TRY(wanted,
              arguments.autoFailover.isEmpty() ? dialog.askYesNo(u"Fail over automatically?"_s, isListed || isCovered)
                                               : Result(arguments.autoFailover == u"yes"));
    if (isCovered && !wanted)
        return Error{
            ErrorCode::Conflict,
            u"A pattern of RecoverMasterClusterFilters in %1 turns automatic failover on for this cluster. Narrow it first."_s
                .arg(config.path)};
    return wanted;
}

/// The found servers as a cluster, and the one that is its master if there is any.
std::pair<Cluster, Server> clusterOf(const FoundCluster &found, const QString &alias)
{
    Cluster cluster;
    Server master;
    master.instance = found.servers.first();
    for (const Instance &instance : found.servers) {
        Server server;
        server.instance = instance;
        cluster.servers << std::make_shared<const Server>(server);
        if (!instance.isReplica())
            master = server;
    }
    cluster.name = master.key().toString();
    cluster.alias = alias;
    return {cluster, master};
}

Result<DurabilityPolicy> askForPolicy(DurabilityPolicy suggested, const Dialog &dialog)
{
    dialog.say(
        u"Under a durability policy, Baton manages semi-sync, and fails over only if no acknowledged write is lost.\n"
        "When no replica can acknowledge, lossless lets the master go on alone, and strict lets commits wait."_s);
    for (;;) {
        BATON_TRY(word, dialog.ask(u"Durability (lossless/strict/unmanaged)"_s, toString(suggested)));
        if (const auto policy = parseDurabilityPolicy(word.toLower()))
            return *policy;
    }
}

/// Without the plugins, `doctor remedies` installs those with the new names where the server has them.
bool usesSourceWords(const Instance &server)
{
    return server.semiSync.available ? server.semiSync.sourceWords
                                     : !server.version.isMariaDb() && server.version.isAtLeast(8, 0, 26);
}

/// Nothing if the configuration gives the cluster that policy already. A script gets a policy only by asking for it.
Result<std::optional<DurabilityPolicy>> chooseDurability(const FoundCluster &found, const QString &alias,
                                                         const Arguments &arguments, const Policy &policy,
                                                         const Dialog &dialog)
{
    using enum DurabilityPolicy;
    const auto [cluster, master] = clusterOf(found, alias);
    const ConfiguredDurability configured = configuredDurability(cluster, policy);
    const QString obstacle = obstacleToPolicy(cluster, master, policy);
    DurabilityPolicy chosen = parseDurabilityPolicy(arguments.durability).value_or(configured.policy);
    if (!obstacle.isEmpty()) {
        const QString why = u"The cluster cannot have a durability policy, because %1."_s.arg(obstacle);
        if (!arguments.durability.isEmpty() && chosen != Unmanaged)
            return Error{ErrorCode::Conflict, why + u" Leave out -durability."_s};
        dialog.say(why);
    } else if (arguments.durability.isEmpty() && dialog.isInteractive()) {
        BATON_TRY(asked, askForPolicy(configured.isNamed ? chosen : std::max(chosen, Lossless), dialog));
        chosen = asked;
    }
    if (obstacle.isEmpty() && chosen == Lossless)
        dialog.say(
            u"While Baton has no leader, lossless behaves as strict. If commits wait then, this releases them on the master:\n"
            "  SET GLOBAL rpl_semi_sync_%1_enabled=OFF;"_s.arg(usesSourceWords(master.instance) ? u"source"_s
                                                                                                : u"master"_s));
    return chosen == configured.policy ? std::nullopt : std::optional(chosen);
}

Status writeConfig(const ClusterSetup &cluster, const ConfigFile &config, const Dialog &dialog)
{
    BATON_TRY(change, withCluster(config.content, cluster));
    if (change.changes.isEmpty()) {
        dialog.say(u"%1 is up to date."_s.arg(config.path));
        return Done{};
    }
    dialog.say(u"\nSettings for %1:\n  %2"_s.arg(config.path, change.changes.join(u"\n  "_s)));
    if (change.dropsComments)
        dialog.say(u"Comments other than \"#\" keys will remain only in the backup."_s);
    BATON_CHECK(dialog.confirm(u"Write them?"_s));
    BATON_TRY(backup, saveConfig(config, change.text));
    dialog.say(backup.isEmpty() ? u"Written."_s : u"Written. The previous file is %1."_s.arg(backup));
    return Done{};
}

Status conclude(const ClusterSetup &cluster, const ConfigFile &config, const Dialog &dialog, const Streams &streams,
                const CliPorts &ports)
{
    BATON_TRY(written, loadSettings({config.path}, QProcessEnvironment::systemEnvironment()));
    dialog.say(u"\nResult of baton doctor:"_s);
    constexpr int kCritical = 2;
    const int result = printCheckup(written, cluster.seeds, streams, ports);
    const bool isCritical = result == kCritical;
    const bool isSystemWide = QFileInfo(defaultConfigFiles().first()).canonicalFilePath() == config.path;
    const QString start = isSystemWide
        ? u"sudo systemctl restart baton"_s
        : u"baton -config '%1' http"_s.arg(QString(config.path).replace(u'\'', u"'\\''"_s));
    if (result != kExitDone)
        dialog.say(u"\nNext, prepare the servers: %1 prepare %2"_s.arg(
            isSystemWide ? u"sudo baton"_s : start.section(u' ', 0, -2), cluster.alias));
    dialog.say(u"\nAutomatic failover of %1 is %2.\nStart the service with these settings: %3\nThen open %4"_s.arg(
        cluster.alias,
        !cluster.autoFailover ? u"off"_s
            : isCritical      ? u"on, but DO NOT RELY ON IT until the critical results above are fixed"_s
                              : u"on"_s,
        start, pageAddress(written)));
    return Done{};
}

Status setUp(const Arguments &arguments, const Dialog &dialog, const Streams &streams, const CliPorts &ports)
{
    BATON_TRY(config, prepareConfig(arguments));
    // A first set-up will write this key, so its own logins must work with it.
    if (!config.hasLogin() && !config.content.toLower().contains("mysqltopologyforbidcleartextpassword"))
        config.settings.mySqlTopologyForbidClearTextPassword = true;
    const bool wasSkipping = config.settings.mySqlTopologySslSkipVerify;
    BATON_TRY(access, AccountSetup(arguments, config, dialog, ports).run());
    const Settings settings = withLogin(config.settings, access.login);
    const FoundCluster found = awaitCluster(access.servers, settings, ports);
    if (found.servers.isEmpty())
        return found.failures.first();
    showCluster(found, dialog);

    const QString asked = aliasByQuery(found, settings, ports);
    if (!asked.isEmpty() && !arguments.alias.isEmpty() && arguments.alias != asked)
        return Error{
            ErrorCode::Conflict,
            u"DetectClusterAliasQuery in %1 names this cluster '%2'. Leave out -alias."_s.arg(config.path, asked)};
    BATON_TRY(alias, asked.isEmpty() ? chooseAlias(found, arguments, config, dialog) : Result(asked));
    ClusterSetup cluster{alias, seedsOf(found, alias, settings, ports), found.addresses, false,
                         config.hasLogin() ? QString() : config.credentialsPath()};
    if (QFile::exists(config.replicationPath()))
        cluster.replicationFile = config.replicationPath();
    cluster.skipsVerification = !wasSkipping && settings.mySqlTopologySslSkipVerify;
    cluster.isNamedByQuery = !asked.isEmpty();
    BATON_TRY(autoFailover, chooseFailover(cluster, arguments, config, dialog));
    cluster.autoFailover = autoFailover;
    BATON_TRY(durability, chooseDurability(found, alias, arguments, settings.policy, dialog));
    cluster.durability = durability;
    const ConfiguredDurability before = configuredDurability(clusterOf(found, alias).first, settings.policy);
    if (!before.isNamed && !before.failureDomain && durability.value_or(before.policy) != DurabilityPolicy::Unmanaged)
        cluster.failureDomain = FailureDomain::Host;
    BATON_CHECK(writeConfig(cluster, config, dialog));
    return conclude(cluster, config, dialog, streams, ports);
}

} // namespace

QString pageAddress(const Settings &settings)
{
    const QString path = settings.urlPrefix + u"/web/clusters"_s;
    if (!settings.listenSocket.isEmpty())
        return u"%1 on your proxy for %2"_s.arg(path, settings.listenSocket);
    QString host = settings.listenAddress.section(u':', 0, -2);
    if (host.isEmpty() || host == u"*" || host == u"0.0.0.0" || host == u"[::]")
        host = QSysInfo::machineHostName();
    return u"%1://%2:%3%4"_s.arg(settings.useSsl ? u"https"_s : u"http"_s, host,
                                 settings.listenAddress.section(u':', -1), path);
}

int run(const Arguments &arguments, const Streams &streams, const CliPorts &ports)
{
    const Dialog dialog(streams.out, STDIN_FILENO, arguments.yes);
    if (const Status usable = checkUsage(arguments, dialog.isInteractive()); !usable) {
        streams.err << usable.error().message << u" See baton help init.\n"_s;
        return kExitUsage;
    }
    const Status done = setUp(arguments, dialog, streams, ports);
    if (!done)
        streams.err << done.error().message << u'\n';
    return done ? kExitDone : kExitFatal;
}

} // namespace baton::init
