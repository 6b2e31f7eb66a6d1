// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/servicelists.h"

#include "app/models/factroles.h"
#include "app/session/session.h"
#include "model/json/instancejson.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonObject>
#include <QQmlEngine>
#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

static QString titleOrKey(const FleetState &state, const QString &key)
{
    const KnownServerPtr known = state.find(key);
    return known ? titleOf(*known) : key;
}

PolledModel::Question AuditModel::question() const
{
    return {{u"v2"_s, u"audit"_s}, ApiMethod::Get, {{{u"search"_s, subject()}}, {}}};
}

PolledModel::Rows AuditModel::read(const QJsonValue &told)
{
    m_hasMarks = told[u"hasMarks"].toBool(true);
    m_isWhole = told[u"isWhole"].toBool(true);
    Rows rows;
    QHash<QString, int> alike; // lines of the audit have whole seconds
    for (const QJsonValue &act : told[u"acts"].toArray()) {
        QVariantMap row = act.toObject().toVariantMap();
        const QString name = act[u"at"].toString() + act[u"what"].toString() + act[u"server"].toString();
        row.insert({{u"id"_s, name + QString::number(++alike[name])},
                    {u"atMs"_s, timeOf(act[u"at"])},
                    {u"title"_s, titleOrKey(fleet(), act[u"server"].toString())}});
        rows << row;
    }
    return rows;
}

void AuditModel::refresh(const Changes &changes)
{
    if (changes.everything)
        askSoon();
    else if (changes.operations || changes.recoveries)
        askAfter(2s); // when the change has come to rest: the audit is read from the backend that the change needs
}

PolledModel::Rows SessionsModel::read(const QJsonValue &told)
{
    Rows rows;
    for (const QJsonValue &session : told.toArray()) {
        rows << session.toObject().toVariantMap();
        rows.last().insert(u"id"_s, QString::number(session[u"id"].toInteger()));
    }
    return rows;
}

PolledModel::Rows BinaryLogsModel::read(const QJsonValue &told)
{
    Rows rows;
    double before = 0;
    for (const QJsonValue &log : told.toArray()) {
        rows.prepend(QVariantMap{
            {u"id"_s, log[u"name"].toString()}, {u"bytes"_s, log[u"bytes"].toDouble()}, {u"bytesBefore"_s, before}});
        before += log[u"bytes"].toDouble();
    }
    return rows;
}

PolledModel::Question PoolsModel::question() const
{
    return {subject().isEmpty() ? QStringList() : QStringList{u"cluster-pool-instances"_s, subject()}};
}

PolledModel::Rows PoolsModel::read(const QJsonValue &told)
{
    const QJsonObject pools = told.toObject();
    Rows rows;
    for (auto pool = pools.begin(); pool != pools.end(); ++pool) {
        QStringList keys;
        for (const QJsonValue &key : pool.value().toArray())
            keys << keyFromJson(key).toString();
        rows << QVariantMap{{u"id"_s, pool.key()}, {u"keys"_s, keys}};
    }
    return rows;
}

PolledModel::Question ClusterLoader::question() const
{
    const auto isBrief = [this](const InstanceKey &key) { return fleet().find(key)->isBrief; };
    if (!fleet().readiness.value(subject()).isBrief && std::ranges::none_of(fleet().members.value(subject()), isBrief))
        return {};
    return {{u"v2"_s, u"feed"_s, u"cluster"_s, subject()}};
}

PolledModel::Rows ClusterLoader::read(const QJsonValue &told)
{
    if (told.isObject())
        store()->takeDetails(told.toObject());
    return {};
}

ServiceValue::ServiceValue() : PolledModel(3s)
{
    connect(this, &ServiceValue::requestChanged, this, [this] {
        QStringList parts = m_path;
        for (const auto &[name, value] : termsOf(m_query).query)
            parts << name << value;
        setSubject(parts.join(u'\n'));
    });
}

PolledModel::Question ServiceValue::question() const
{
    return {m_path, m_query.contains(u"plan"_s) ? ApiMethod::Post : ApiMethod::Get, termsOf(m_query)};
}

PolledModel::Rows ServiceValue::read(const QJsonValue &told)
{
    if (m_keepsValue && refusal() != ui::Refusal::None)
        return {};
    const QVariant value = told.isUndefined() ? QVariant::fromValue(nullptr) : told.toVariant();
    if (std::exchange(m_value, value) != value)
        Q_EMIT valueChanged();
    return {};
}

PolledModel::Question JobsModel::question() const
{
    if (subject().isEmpty())
        return {};
    return {QStringList{u"v2"_s, u"jobs"_s} + (subject() == u"*" ? QStringList() : QStringList(subject()))};
}

PolledModel::Rows JobsModel::read(const QJsonValue &told)
{
    Rows rows;
    for (const QJsonValue &job : told.toArray()) {
        const bool isOpen = QStringList{u"scheduled"_s, u"running"_s, u"paused"_s}.contains(job[u"state"].toString());
        rows << job.toObject().toVariantMap();
        rows.last().insert({{u"id"_s, QString::number(job[u"id"].toInteger())},
                            {u"isOpen"_s, isOpen},
                            {u"atMs"_s, timeOf(job[u"at"])},
                            {u"beganMs"_s, timeOf(job[u"tasks"][0][u"began"])},
                            {u"endedMs"_s, timeOf(isOpen ? QJsonValue() : job[u"changed"])}});
    }
    std::stable_partition(rows.begin(), rows.end(), [](const QVariantMap &row) { return row[u"isOpen"_s].toBool(); });
    return rows;
}

void JobsModel::control(const QString &operation, const QString &id)
{
    const ApiClient *api = apiFor(*this);
    if (!api)
        return;
    m_control = api->ask(ApiMethod::Post, {operation, id}, [this](const ApiAnswer &answer) {
        m_controlError = answer.outcome == ApiOutcome::Done ? Phrase() : answer.message;
        Q_EMIT controlErrorChanged();
        askSoon();
    });
}

/// Each node is asked itself: only it knows its machine's clock.
void NodesModel::askClocks()
{
    m_clockCalls.clear();
    const QQmlEngine *engine = qmlEngine(this);
    Session *session = engine ? sessionOf(*engine) : nullptr;
    for (const ApiClient &api : session ? session->apiOfEachNode() : std::vector<ApiClient>()) {
        const qint64 asked = QDateTime::currentMSecsSinceEpoch();
        m_clockCalls.push_back(api.ask(ApiMethod::Get, {u"v2"_s, u"caller"_s}, [this, asked](const ApiAnswer &answer) {
            const QJsonValue node = answer.details[u"node"];
            if (!node.isObject())
                return;
            // The time on the way is not counted against the node.
            const qint64 told = node[u"timeMs"].toInteger();
            const qint64 nearest = std::max(asked, std::min(told, QDateTime::currentMSecsSinceEpoch()));
            m_clocks.insert(node[u"token"].toString(), told - nearest);
            Q_EMIT clocksChanged();
        }));
    }
}

PolledModel::Rows NodesModel::read(const QJsonValue &told)
{
    if (told.isObject())
        askClocks();
    const bool isRaft = !told[u"RaftAdvertise"].toString().isEmpty();
    const QJsonValue active = told[u"ActiveNode"];
    Rows rows;
    for (const QJsonValue &node : told[u"AvailableNodes"].toArray()) {
        const bool isConnected = node[u"Token"] == told[u"Token"];
        const bool leads = isConnected ? told[u"IsActiveNode"].toBool() : node[u"Token"] == active[u"Token"];
        rows << QVariantMap{
            {u"id"_s, node[u"Token"].toString()},
            {u"name"_s, node[u"Hostname"].toString()},
            {u"isConnected"_s, isConnected},
            {u"leads"_s, leads},
            {u"version"_s, node[u"AppVersion"].toString()},
            {u"backend"_s, node[u"DBBackend"].toString()},
            {u"upSinceMs"_s, timeOf(node[u"FirstSeenActive"])},
            {u"leadsSinceMs"_s, timeOf(leads && (isConnected || !isRaft) ? active[u"FirstSeenActive"] : QJsonValue())}};
    }
    return rows;
}

PolledModel::Rows SettingsModel::read(const QJsonValue &told)
{
    const QStringList words = subject().simplified().split(u' ', Qt::SkipEmptyParts);
    Rows rows;
    for (const QJsonValue &setting : told.toArray()) {
        const QString text = setting[u"key"].toString() + u'\n' + setting[u"help"].toString();
        const auto occurs = [&text](const QString &word) { return text.contains(word, Qt::CaseInsensitive); };
        if (words.isEmpty() ? setting[u"isDefault"].toBool() : !std::all_of(words.cbegin(), words.cend(), occurs))
            continue;
        rows << setting.toObject().toVariantMap();
        rows.last().insert(u"id"_s, setting[u"key"].toString());
    }
    return rows;
}

PolledModel::Question CurvesModel::question() const
{
    if (!m_ofCluster)
        return {pathOfServer({u"curves"_s, u"instance"_s})};
    return {subject().isEmpty() ? QStringList() : QStringList{u"v2"_s, u"curves"_s, subject()}};
}

PolledModel::Rows CurvesModel::read(const QJsonValue &told)
{
    m_servers = told[u"servers"].toInt();
    m_periodMs = told[u"periodMs"].toDouble();
    m_endMs = store() ? double(store()->now()) : 0;
    const auto samples = [](const QJsonValue &values) {
        QList<double> list;
        for (const QJsonValue &value : values.toArray())
            list << value.toDouble(-1);
        return QVariant::fromValue(list);
    };
    Rows rows;
    for (const QJsonValue &curve : told[u"curves"].toArray()) {
        const QString key = curve[u"server"].toString();
        rows << QVariantMap{{u"id"_s, key},
                            {u"title"_s, titleOrKey(fleet(), key)},
                            {u"lagSeconds"_s, samples(curve[u"lagSeconds"])},
                            {u"answerMs"_s, samples(curve[u"answerMs"])}};
    }
    return rows;
}

} // namespace baton
