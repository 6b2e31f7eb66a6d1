// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/serverdetails.h"

#include "app/session/session.h"
#include "app/state/reading.h"

#include <QJsonArray>

namespace baton {

/// Takes over what changes all the time from a later answer of the server. All else is the feed's to tell.
static void freshen(KnownServer &known, const KnownServer &later)
{
    Instance &instance = known.server.instance;
    const Instance &now = later.server.instance;
    if (known.contact != Contact::Answered || later.contact != Contact::Answered || later.answered <= known.answered
        || now.replication.master != instance.replication.master)
        return;
    known.answered = later.answered;
    known.latencyUs = later.latencyUs;
    instance.uptimeSeconds = now.uptimeSeconds;
    instance.binlog = now.binlog;
    instance.gtidExecuted = now.gtidExecuted;
    instance.replication.executed = now.replication.executed;
    instance.replication.read = now.replication.read;
    instance.replication.retrievedGtid = now.replication.retrievedGtid;
}

ServerDetails::ServerDetails()
{
    m_fetching.setInterval(2s);
    connect(&m_fetching, &QTimer::timeout, this, &ServerDetails::fetch);
}

void ServerDetails::setWatched(bool watched)
{
    if (watched == isWatched())
        return;
    watched ? m_fetching.start() : m_fetching.stop();
    Q_EMIT watchedChanged();
    fetch();
}

void ServerDetails::fetch()
{
    const ApiClient *api = apiFor(*this);
    const Result<InstanceKey> server = InstanceKey::fromString(m_key);
    if (!api || !server.ok() || !isWatched() || std::exchange(m_isAsking, true))
        return;
    m_call = api->ask(ApiMethod::Get,
                      {QStringLiteral("v2"), QStringLiteral("explain"), QStringLiteral("instance"), server->host,
                       QString::number(server->port)},
                      [this](const ApiAnswer &answer) { takeFetched(answer); });
}

void ServerDetails::takeFetched(const ApiAnswer &answer)
{
    m_isAsking = false;
    if (!store())
        return;
    const FeedReader reader{store()->now(), fleet().clockAhead};
    m_fetched = reader.server(answer.details[u"server"].toObject());
    m_fetchedFinding = reader.finding(answer.details[u"findings"][0].toObject());
    reread();
}

QString ServerDetails::placeText(const Coordinates &coordinates)
{
    return coordinates.isEmpty() ? QString() : QStringLiteral("%1:%2").arg(coordinates.file).arg(coordinates.position);
}

QString ServerDetails::threadWord(ThreadState thread)
{
    switch (thread) {
    case ThreadState::Running: return QStringLiteral("running");
    case ThreadState::Stopped: return QStringLiteral("stopped");
    case ThreadState::Other: return QStringLiteral("connecting");
    case ThreadState::None: break;
    }
    return QStringLiteral("none");
}

void ServerDetails::setKey(const QString &key)
{
    if (m_key == key)
        return;
    m_key = key;
    Q_EMIT keyChanged();
    m_known = {};
    m_facts = {};
    m_isKnown = m_isAsking = false;
    m_call = {};
    m_fetched.reset();
    m_fetchedFinding = {};
    reread();
    fetch();
}

void ServerDetails::refresh(const Changes &changes)
{
    const bool own = changes.servers.contains(m_known.key()) || changes.clusters.contains(cluster());
    if (changes.everything || changes.recoveries || own || !m_isKnown)
        reread();
}

void ServerDetails::reread()
{
    const KnownServerPtr known = fleet().find(m_key);
    m_isKnown = known != nullptr;
    if (known) {
        m_known = *known;
        if (m_fetched)
            freshen(m_known, *m_fetched);
        m_facts = factsOf(fleet(), m_known);
        QList<InstanceKey> replicas;
        for (const InstanceKey &key : fleet().members.value(cluster())) {
            const KnownServerPtr member = fleet().find(key);
            if (member->server.instance.isReplica() && member->server.instance.replication.master == known->key())
                replicas << key;
        }
        std::sort(replicas.begin(), replicas.end());
        m_replicas.clear();
        for (const InstanceKey &key : std::as_const(replicas))
            m_replicas << key.toString();
    }
    readFinding();
    readProblems();
    Q_EMIT changed();
}

/// The server's own finding, else that of its cluster's master.
void ServerDetails::readFinding()
{
    const FleetState &now = fleet();
    m_finding = now.findingsOf(m_known.key()).value(0);
    if (m_finding.key.host.isEmpty() && m_isKnown) {
        const auto master = InstanceKey::fromString(store()->digest(cluster()).summary.masterKey);
        if (master.ok())
            m_finding = now.findingsOf(*master).value(0);
    }
    m_witnesses.clear();
    for (KnownWitness witness : std::as_const(m_finding.witnesses)) {
        for (const KnownWitness &later : std::as_const(m_fetchedFinding.witnesses)) {
            if (later.key == witness.key && later.testimony == witness.testimony)
                witness.heard = std::max(witness.heard, later.heard);
        }
        m_witnesses << QVariantMap{{QStringLiteral("key"), witness.key},
                                   {QStringLiteral("testimony"), int(witness.testimony)},
                                   {QStringLiteral("said"), textForQml(witness.said)},
                                   {QStringLiteral("heardMs"), double(witness.heard)}};
    }
}

void ServerDetails::readProblems()
{
    QVariantList problems;
    for (const QJsonObject &problem : m_isKnown ? fleet().problemsOf(cluster()) : QList<QJsonObject>()) {
        if (problem[u"servers"].toArray().contains(m_key))
            problems << problem;
    }
    if (std::exchange(m_assessedProblems, problems) != problems)
        Q_EMIT assessedProblemsChanged();
}

} // namespace baton
