// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/init/configtext.h"

#include "model/text/printable.h"
#include "server/config/reading/jsonreader.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

namespace baton::init {

using namespace Qt::StringLiterals;

namespace {

using Kind = JsonNode::Kind;

JsonNode nodeOf(Kind kind, const QString &text = {})
{
    JsonNode node;
    node.kind = kind;
    node.text = text;
    return node;
}

QString jsonQuoted(const QString &text)
{
    return QString::fromUtf8(QJsonDocument(QJsonArray{text}).toJson(QJsonDocument::Compact)).mid(1).chopped(1);
}

QString jsonText(const JsonNode &node, const QString &indent = u"  "_s)
{
    QStringList parts;
    switch (node.kind) {
    case Kind::Null: return u"null"_s;
    case Kind::Bool: return node.boolean ? u"true"_s : u"false"_s;
    case Kind::Number: return node.text;
    case Kind::String: return jsonQuoted(node.text);
    case Kind::Array:
        for (const JsonNode &item : node.items)
            parts << jsonText(item, indent);
        return u"[%1]"_s.arg(parts.join(u", "_s));
    case Kind::Object: break;
    }
    const QString inner = indent + u"  "_s;
    for (const auto &[key, value] : node.members) {
        const QString gap = key.startsWith(u'#') && !parts.isEmpty() ? u"\n"_s : QString();
        parts << u"%1%2%3: %4"_s.arg(gap, inner, jsonQuoted(key), jsonText(value, inner));
    }
    return parts.isEmpty() ? u"{}"_s : u"{\n%1\n%2}"_s.arg(parts.join(u",\n"_s), indent);
}

constexpr QStringView kIntermediateFiltersKey = u"RecoverIntermediateMasterClusterFilters";

/// Edits top-level keys as the service reads them: without regard to case, and the last one counts.
struct ConfigEditor {
    JsonNode root;
    QStringList changes;

    JsonNode *find(const QString &key)
    {
        for (qsizetype i = root.members.size() - 1; i >= 0; --i) {
            if (root.members[i].first.compare(key, Qt::CaseInsensitive) == 0)
                return &root.members[i].second;
        }
        return nullptr;
    }
    JsonNode valueOf(const QString &key, Kind kind)
    {
        const JsonNode *found = find(key);
        return found && found->kind == kind ? *found : nodeOf(kind);
    }
    void set(const QString &key, const JsonNode &value, const QString &comment)
    {
        JsonNode *found = find(key);
        if (found && jsonText(*found) == jsonText(value))
            return;
        changes << u"%1: %2"_s.arg(jsonQuoted(key), jsonText(value));
        if (found)
            *found = value;
        else
            root.members << std::pair{u"# %1"_s.arg(key), nodeOf(Kind::String, comment)} << std::pair{key, value};
    }
    /// Adds the texts to a list, or removes them from it.
    void setListed(const QString &key, const QStringList &texts, bool isListed, const QString &comment)
    {
        JsonNode list = valueOf(key, Kind::Array);
        for (const QString &text : texts) {
            const auto isText = [&text](const JsonNode &item) { return item.text == text; };
            if (!isListed)
                list.items.removeIf(isText);
            else if (std::none_of(list.items.cbegin(), list.items.cend(), isText))
                list.items << nodeOf(Kind::String, text);
        }
        set(key, list, comment);
    }
};

/// The keys of a first set-up. They replace the package's empty ones, and the comments on those.
void setLogin(ConfigEditor &config, const QString &credentialsFile)
{
    const QStringList placeholders{u"MySQLTopologyUser"_s, u"MySQLTopologyPassword"_s,
                                   u"RecoverMasterClusterFilters"_s};
    config.root.members.removeIf([&](const auto &member) {
        const auto &[key, value] = member;
        return key == u"# servers" || key == u"# recovery"
            || (placeholders.contains(key) && value.text.isEmpty() && value.items.isEmpty());
    });
    config.set(u"MySQLTopologyCredentialsConfigFile"_s, nodeOf(Kind::String, credentialsFile),
               u"User and password of Baton's account on your servers."_s);
    if (!config.find(u"MySQLHostnameResolveMethod"_s))
        config.set(u"MySQLHostnameResolveMethod"_s, nodeOf(Kind::String, u"none"_s),
                   u"Name servers by their addresses, not by @@hostname."_s);
    JsonNode on = nodeOf(Kind::Bool);
    on.boolean = true;
    if (!config.find(u"DiscoverByShowSlaveHosts"_s))
        config.set(u"DiscoverByShowSlaveHosts"_s, on, u"Also find replicas on other ports than their master's."_s);
    if (const QString key = u"MySQLTopologyForbidClearTextPassword"_s; !config.find(key))
        config.set(key, on, u"A server that asks for the password in clear text gets it only over verified TLS."_s);
}

void setAlias(ConfigEditor &config, const ClusterSetup &cluster)
{
    JsonNode map = config.valueOf(u"ClusterNameToAlias"_s, Kind::Object);
    for (const InstanceKey &address : cluster.addresses) {
        const QString pattern =
            u"^%1:%2$"_s.arg(QRegularExpression::escape(address.host), QString::number(address.port));
        if (std::none_of(map.members.cbegin(), map.members.cend(),
                         [&](const auto &one) { return one.first == pattern; }))
            map.members << std::pair{pattern, nodeOf(Kind::String, cluster.alias)};
    }
    config.set(u"ClusterNameToAlias"_s, map, u"The cluster's name, whichever of these servers is the master."_s);
}

/// A value for all clusters becomes that of the filter `*`.
void setForCluster(ConfigEditor &config, const QString &key, const QString &alias, const QString &value,
                   const QString &comment)
{
    const QString filter = u"alias="_s + alias;
    JsonNode map = config.valueOf(key, Kind::Object);
    if (const JsonNode forAll = config.valueOf(key, Kind::String); !forAll.text.isEmpty())
        map.members << std::pair{u"*"_s, forAll};
    map.members.removeIf([&filter](const auto &one) { return one.first == filter; });
    map.members << std::pair{filter, nodeOf(Kind::String, value)};
    config.set(key, map, comment);
}

void setDurability(ConfigEditor &config, const QString &alias, DurabilityPolicy policy)
{
    setForCluster(config, u"Durability"_s, alias, toString(policy),
                  u"Under lossless and strict, Baton manages semi-sync and fails over only if nothing is lost."_s);
}

} // namespace

Result<ConfigChange> withCluster(const QByteArray &before, const ClusterSetup &cluster)
{
    BATON_TRY(root, readJson(before));
    ConfigEditor config{root, {}};
    if (!cluster.credentialsFile.isEmpty())
        setLogin(config, cluster.credentialsFile);
    QStringList seeds;
    for (const InstanceKey &seed : cluster.seeds)
        seeds << (seed.host.contains(u':') ? u"[%1]:%2"_s.arg(seed.host, QString::number(seed.port)) : seed.toString());
    config.setListed(u"DiscoverySeeds"_s, seeds, true,
                     u"Where discovery starts. Remove a server here when you retire it."_s);
    if (!cluster.isNamedByQuery)
        setAlias(config, cluster);
    if (!cluster.replicationFile.isEmpty())
        config.set(u"ReplicationCredentialsConfigFile"_s, nodeOf(Kind::String, cluster.replicationFile),
                   u"User and password with which an old master replicates."_s);
    JsonNode on = nodeOf(Kind::Bool);
    on.boolean = true;
    if (cluster.skipsVerification)
        config.set(u"MySQLTopologySSLSkipVerify"_s, on, u"The certificates of the servers are not verified."_s);
    config.setListed(u"RecoverMasterClusterFilters"_s, {u"alias="_s + cluster.alias}, cluster.autoFailover,
                     u"Clusters with automatic failover: alias=NAME, or * for all."_s);
    if (const QString key = kIntermediateFiltersKey.toString(); !cluster.autoFailover && config.find(key))
        config.setListed(key, {u"alias="_s + cluster.alias}, false, {});
    if (cluster.durability)
        setDurability(config, cluster.alias, *cluster.durability);
    if (cluster.failureDomain)
        setForCluster(config, u"DurabilityFailureDomain"_s, cluster.alias, toString(*cluster.failureDomain),
                      u"With host, a replica on the master's host acknowledges only if no other one can."_s);
    if (const QString key = u"RequireSavedTransactions"_s; !config.find(key)) {
        config.set(key, on,
                   u"An automatic rebuild waits for you if it cannot save the old master's own transactions."_s);
    }
    return ConfigChange{jsonText(config.root, {}) + u'\n', config.changes, QJsonDocument::fromJson(before).isNull()};
}

Result<ConfigChange> withKeys(const QByteArray &before, const QByteArray &keys)
{
    BATON_TRY(root, readJson(before));
    BATON_TRY(wanted, readJson(keys));
    ConfigEditor config{root, {}};
    for (const auto &[key, value] : std::as_const(wanted.members)) {
        if (key != u"Durability") {
            config.set(key, value, u"Set by baton prepare."_s);
            continue;
        }
        for (const auto &[filter, policy] : value.members)
            setDurability(config, filter.section(u'=', 1),
                          parseDurabilityPolicy(policy.text).value_or(DurabilityPolicy::Unmanaged));
    }
    return ConfigChange{jsonText(config.root, {}) + u'\n', config.changes, QJsonDocument::fromJson(before).isNull()};
}

QJsonObject selfRepairKeys(const Cluster &cluster, const Policy &policy)
{
    QJsonObject keys;
    if (!clusterMatches(policy.recoverMasterFilters, cluster.name, cluster.alias, cluster.formerNames))
        return keys;
    if (!policy.rejoinOldMaster)
        keys.insert(u"RejoinOldMaster"_s, true);
    QStringList filters = policy.recoverIntermediateMasterFilters;
    if (!clusterMatches(filters, cluster.name, cluster.alias, cluster.formerNames))
        keys.insert(kIntermediateFiltersKey, QJsonArray::fromStringList(filters << u"alias="_s + cluster.alias));
    return keys;
}

Result<QString> credentialsText(const Credentials &login)
{
    if (login.user.isEmpty() || login.password.isEmpty())
        return Error{ErrorCode::InvalidArgument,
                     u"Baton's account needs a user name and a password; neither may be empty."_s};
    if (QString(login.user + login.password).contains(QRegularExpression(uR"([\r\n\x00\x{fffd}])"_s)))
        return Error{ErrorCode::InvalidArgument,
                     u"User and password of Baton's account must each be one line of UTF-8."_s};
    if (login.password.contains(QRegularExpression(uR"(\$\{.+\})"_s)))
        return Error{
            ErrorCode::InvalidArgument,
            u"The service would read ${...} in the password as an environment variable. Choose another password."_s};
    const auto escaped = [](QString text) { return text.replace(u'\\', u"\\\\"_s).replace(u'"', u"\\\""_s); };
    return u"[client]\nuser=\"%1\"\npassword=\"%2\"\n"_s.arg(escaped(login.user), escaped(login.password));
}

Status checkAlias(const QString &alias)
{
    constexpr int kColumnWidth = 128;
    if (alias.isEmpty() || alias.size() > kColumnWidth || alias.contains(u'/')
        || alias.contains(QChar::ReplacementCharacter) || printable(alias.trimmed()) != alias)
        return Error{ErrorCode::InvalidArgument,
                     u"A cluster name has 1 to 128 printable characters, no '/', and no space at either end."_s};
    return Done{};
}

} // namespace baton::init
