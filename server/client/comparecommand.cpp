// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/client/comparecommand.h"

#include "model/text/printable.h"
#include "server/client/clienttls.h"
#include "server/client/comparison.h"
#include "server/client/httpcaller.h"

#include <QJsonDocument>
#include <thread>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// One of the two services.
class Api
{
public:
    Api(const ClientArguments &arguments, const QSslConfiguration &tls)
        : m_base(arguments.endpoints.first())
        , m_http({arguments.authUser, arguments.authPassword, arguments.authHeader, tls})
    {
    }

    Error failure(const QString &path, const QString &why) const
    {
        return {ErrorCode::Unreachable, u"%1: %2"_s.arg(withoutPassword(QUrl(m_base + u'/' + path)), why)};
    }

    /// The Details of an APIResponse, or all of any other response.
    Result<QJsonValue> request(const QString &path, const QByteArray &verb = "GET")
    {
        const HttpAnswer response = m_http.ask(QUrl(m_base + u'/' + path), verb, 30s);
        const QJsonArray json = QJsonDocument::fromJson('[' + response.body + ']').array();
        if (response.status == 0)
            return failure(path,
                           response.trouble
                               + (response.untrusted ? u". Name its CA in ORCHESTRATOR_SSL_CA_FILE"_s : QString()));
        if (response.status == 401)
            return failure(path, u"the login is missing or wrong (401). Give -b USER:PASSWORD or -e HEADER"_s);
        if (json.size() == 1 && json.at(0)[u"Code"] == u"ERROR"_s)
            return failure(path, json.at(0)[u"Message"].toString());
        if (response.status != 200)
            return failure(
                path,
                u"the response has the status %1. Check the address, http:// or https://, and URLPrefix"_s.arg(
                    response.status));
        if (json.size() != 1)
            return failure(
                path,
                response.body.trimmed().startsWith('<')
                    ? u"the response is a web page, perhaps a login form. Give the address of the API, and -b or -e"_s
                    : u"the response is not complete JSON; it may have been truncated"_s);
        return json.at(0).toObject().contains(u"Code") ? json.at(0)[u"Details"] : json.at(0);
    }

    Result<QJsonArray> list(const QString &path)
    {
        BATON_TRY(value, request(path));
        if (!value.isArray() && !value.isNull())
            return failure(path, u"the response is not a list. Check the address"_s);
        return value.toArray();
    }

    Result<ReportedFleet> fleet()
    {
        BATON_TRY(instances, list(u"all-instances"_s));
        BATON_TRY(clusters, list(u"clusters-info"_s));
        BATON_TRY(analyses, list(u"replication-analysis"_s));
        const Result<ReportedFleet> fleet = ReportedFleet::from(instances, clusters, analyses);
        if (!fleet)
            return failure({}, fleet.error().message);
        BATON_TRY(recoveries, request(u"check-global-recoveries"_s));
        ReportedFleet whole = *fleet;
        whole.globalRecoveries = recoveries.toString();
        return whole;
    }

private:
    const QString m_base;
    HttpCaller m_http;
};

QString asPathPart(const QString &text)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(text.isEmpty() ? u"-"_s : text));
}

QString pathOf(const InstanceKey &key)
{
    return asPathPart(key.host) + u'/' + QString::number(key.port);
}

/// The requests that give a server of the shadow orchestrator's downtime and promotion rule.
QStringList copyRequests(const InstanceKey &key, const ReportedFleet &theirs, const ReportedFleet &ours)
{
    QStringList requests;
    const QJsonObject from = theirs.servers[key], to = ours.servers[key];
    const Duration left = theirs.downtimeLeft(key);
    if (!from[u"IsDowntimed"].toBool() && to[u"IsDowntimed"].toBool())
        requests << u"end-downtime/"_s + pathOf(key);
    else if (left > 0s && (!to[u"IsDowntimed"].toBool() || std::chrono::abs(left - ours.downtimeLeft(key)) > 10s))
        requests << u"begin-downtime/%1/%2/%3/%4s"_s.arg(pathOf(key), asPathPart(from[u"DowntimeOwner"].toString()),
                                                         asPathPart(from[u"DowntimeReason"].toString()),
                                                         QString::number(left / 1s));
    // A rule expires, so it is renewed each time.
    if (const QString rule = from[u"PromotionRule"].toString();
        !rule.isEmpty() && (rule != u"neutral" || to[u"PromotionRule"] != rule))
        requests << u"register-candidate/%1/%2"_s.arg(pathOf(key), asPathPart(rule == u"must" ? u"prefer"_s : rule));
    return requests;
}

Result<QStringList> tagRequests(const InstanceKey &key, Api &orchestrator, Api &baton)
{
    BATON_TRY(wanted, orchestrator.list(u"tags/"_s + pathOf(key)));
    BATON_TRY(present, baton.list(u"tags/"_s + pathOf(key)));
    QStringList requests;
    for (const QJsonValue tag : std::as_const(present)) {
        if (!wanted.contains(tag))
            requests << u"untag/%1?tag=%2"_s.arg(pathOf(key), asPathPart(tag.toString().section(u'=', 0, 0)));
    }
    for (const QJsonValue tag : std::as_const(wanted)) {
        if (!present.contains(tag))
            requests << u"tag/%1?tag=%2"_s.arg(pathOf(key), asPathPart(tag.toString()));
    }
    return requests;
}

/// Returns the number of entries that were written.
Result<qsizetype> copyToShadow(Api &orchestrator, Api &baton, const QJsonObject &shadow)
{
    if (!shadow[u"isShadow"].toBool())
        return baton.failure({}, u"-copy is refused, because this Baton does not run with -noop"_s);
    BATON_TRY(theirHealth, orchestrator.request(u"health"_s));
    BATON_TRY(ourHealth, baton.request(u"health"_s));
    const QJsonArray nodes = std::as_const(ourHealth)[u"AvailableNodes"].toArray();
    if (std::ranges::any_of(nodes, [token = std::as_const(theirHealth)[u"Token"]](const QJsonValue &node) {
            return node[u"Token"] == token;
        }))
        return baton.failure({}, u"-copy is refused, because this shadow uses orchestrator's backend"_s);
    BATON_TRY(theirs, orchestrator.fleet());
    BATON_TRY(ours, baton.fleet());
    QStringList requests;
    for (const InstanceKey &key : theirs.servers.keys()) {
        if (!ours.servers.contains(key))
            continue;
        BATON_TRY(tags, tagRequests(key, orchestrator, baton));
        requests << copyRequests(key, theirs, ours) << tags;
    }
    for (const QString &request : std::as_const(requests))
        BATON_CHECK(baton.request(request, "POST"));
    return requests.size();
}

struct Outcome {
    qsizetype servers = 0;
    QList<Difference> differences;
    QList<ComparedRecovery> recoveries;
    std::optional<qsizetype> copied;

    qsizetype intended() const { return std::ranges::count_if(differences, &Difference::isIntended); }
    qsizetype unintended() const
    {
        return differences.size() - intended() + std::ranges::count_if(recoveries, &ComparedRecovery::differs);
    }
};

Status compareFleets(Api &orchestrator, Api &baton, Outcome &outcome)
{
    BATON_TRY(theirs, orchestrator.fleet());
    BATON_TRY(ours, baton.fleet());
    outcome.servers = theirs.servers.size();
    outcome.differences = differencesOf(theirs, ours);
    return Done{};
}

Result<QJsonArray> recoveriesSince(Api &orchestrator, const QJsonObject &shadow)
{
    constexpr int kMostPages = 25;
    QJsonArray all;
    for (int page = 0; page < kMostPages; ++page) {
        BATON_TRY(recoveries, orchestrator.list(u"audit-recovery/%1"_s.arg(page)));
        for (const QJsonValue recovery : std::as_const(recoveries))
            all << recovery;
        if (compareRecoveries(recoveries, shadow).isEmpty())
            break;
    }
    return all;
}

Result<Outcome> compare(Api &orchestrator, Api &baton, bool copies, Duration settling)
{
    const Result<QJsonValue> shadow = baton.request(u"v2/shadow"_s);
    if (!shadow)
        return Error{shadow.error().code, shadow.error().message + u". --api must be the address of Baton"_s};
    Outcome outcome;
    if (copies) {
        BATON_TRY(copied, copyToShadow(orchestrator, baton, shadow->toObject()));
        outcome.copied = copied;
    }
    BATON_CHECK(compareFleets(orchestrator, baton, outcome));
    if (const QList<Difference> first = outcome.differences; outcome.unintended() > 0) {
        // A downtime or rule may have changed while it was copied.
        const auto isCopied = [](const Difference &one) {
            return one.kind == u"downtime" || one.kind == u"promotion-rule";
        };
        if (copies && std::ranges::any_of(first, isCopied))
            BATON_CHECK(copyToShadow(orchestrator, baton, shadow->toObject()));
        std::this_thread::sleep_for(settling);
        BATON_CHECK(compareFleets(orchestrator, baton, outcome));
        outcome.differences.removeIf([&first](const Difference &one) { return !first.contains(one); });
    }
    if ((*shadow)[u"isShadow"].toBool()) {
        BATON_TRY(recoveries, recoveriesSince(orchestrator, shadow->toObject()));
        outcome.recoveries = compareRecoveries(recoveries, shadow->toObject());
        outcome.differences << recoveriesOnlyOfShadow(recoveries, shadow->toObject());
    }
    return outcome;
}

QStringList outcomeLines(const Outcome &outcome)
{
    QStringList lines{u"Servers: %1. Differences: %2. Intended differences: %3. Recoveries: %4."_s.arg(outcome.servers)
                          .arg(outcome.unintended())
                          .arg(outcome.intended())
                          .arg(outcome.recoveries.size())};
    if (outcome.copied)
        lines << u"Downtimes, promotion rules and tags written to the shadow: %1."_s.arg(*outcome.copied);
    for (const Difference &one : outcome.differences)
        lines << u"%1 %2%3"_s.arg(one.kind, one.subject, one.isIntended ? u" (intended)"_s : QString())
              << u"  orchestrator: "_s + one.orchestrator << u"  Baton:        "_s + one.baton
              << (one.reason.isEmpty() ? QString() : u"  "_s + one.reason);
    for (const ComparedRecovery &one : outcome.recoveries)
        lines << u"recovery of %1 from %2 at %3%4"_s.arg(one.failed.toString(), one.analysis, toIsoText(one.at),
                                                         one.differs() ? QString() : u" (no difference)"_s)
              << u"  orchestrator: promoted "_s + (one.promoted.isValid() ? one.promoted.toString() : u"no server"_s)
              << u"  Baton:        "_s
                + (one.planned         ? u"would have promoted "_s + one.planned->toString()
                       : one.isRefused ? u"would have refused"_s
                                       : u"reached no verdict"_s)
              << (one.reason.isEmpty() ? QString() : u"  "_s + one.reason);
    lines.removeAll(QString());
    return lines;
}

QJsonObject outcomeJson(const Outcome &outcome)
{
    const auto keyOrNull = [](const InstanceKey &key) {
        return key.isValid() ? QJsonValue(key.toString()) : QJsonValue();
    };
    QJsonArray differences, recoveries;
    for (const Difference &one : outcome.differences)
        differences << QJsonObject{
            {u"kind"_s, one.kind},   {u"subject"_s, one.subject}, {u"orchestrator"_s, one.orchestrator},
            {u"baton"_s, one.baton}, {u"reason"_s, one.reason},   {u"intended"_s, one.isIntended}};
    for (const ComparedRecovery &one : outcome.recoveries)
        recoveries << QJsonObject{{u"at"_s, toIsoText(one.at)},
                                  {u"analysis"_s, one.analysis},
                                  {u"failed"_s, one.failed.toString()},
                                  {u"orchestrator"_s, keyOrNull(one.promoted)},
                                  {u"baton"_s, keyOrNull(one.planned.value_or(InstanceKey()))},
                                  {u"refused"_s, one.isRefused},
                                  {u"differs"_s, one.differs()},
                                  {u"reason"_s, one.reason}};
    return {{u"servers"_s, outcome.servers},
            {u"differences"_s, differences},
            {u"recoveries"_s, recoveries},
            {u"copied"_s, outcome.copied ? QJsonValue(*outcome.copied) : QJsonValue()}};
}

/// Returns whether there are differences.
Result<bool> compareAndPrint(QStringList words, const QProcessEnvironment &environment, QTextStream &out,
                             Duration settling)
{
    const bool copies = words.removeAll(u"-copy"_s) + words.removeAll(u"--copy"_s) > 0;
    if (words.isEmpty() || words.first().startsWith(u'-'))
        return Error{ErrorCode::InvalidArgument,
                     u"orchestrator's address is missing: baton compare URL --api SHADOW"_s};
    const QString url = words.takeFirst();
    BATON_TRY(ours, parseClientArguments(words, environment));
    BATON_TRY(address, parseClientArguments({u"--api"_s, url}, {}));
    if (ours.dryRun || !ours.command.isEmpty() || !ours.alias.isEmpty() || ours.instanceIsTyped)
        return Error{ErrorCode::InvalidArgument,
                     u"it compares the whole fleet, and takes no -c, -i, -alias or -dry-run"_s};
    ClientArguments theirs = ours;
    theirs.endpoints = address.endpoints;
    if (theirs.endpoints.first() == ours.endpoints.first())
        return Error{ErrorCode::InvalidArgument, u"both addresses are the same. Give Baton's with --api"_s};
    BATON_TRY(theirTls, readClientTls(theirs));
    BATON_TRY(ourTls, readClientTls(ours));
    Api orchestrator(theirs, theirTls), baton(ours, ourTls);
    BATON_TRY(outcome, compare(orchestrator, baton, copies, settling));
    if (ours.wantsJson())
        out << QJsonDocument(outcomeJson(outcome)).toJson(QJsonDocument::Compact) << u'\n';
    for (const QString &line : ours.wantsJson() ? QStringList() : outcomeLines(outcome))
        out << printable(line) << u'\n';
    return outcome.unintended() > 0;
}

} // namespace

int runCompare(QStringList words, const QProcessEnvironment &environment, QTextStream &out, QTextStream &err,
               Duration settling)
{
    const Result<bool> differs = compareAndPrint(std::move(words), environment, out, settling);
    if (!differs)
        err << u"baton compare: "_s << printable(differs.error().message) << u'\n';
    return differs ? int(*differs) : 2;
}

} // namespace baton
