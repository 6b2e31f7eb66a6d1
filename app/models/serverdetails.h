// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/api/apiclient.h"
#include "app/models/factroles.h"
#include "app/models/storemodel.h"

namespace baton {

/// Everything that is known of one server, for the inspector. Properties: app/README.md. A server that vanishes leaves
/// its last picture, with `known` false.
class ServerDetails : public QObject, public QQmlParserStatus, public StoreListener
{
    Q_OBJECT
    Q_INTERFACES(QQmlParserStatus)
    QML_ELEMENT
    Q_PROPERTY(QString key READ key WRITE setKey NOTIFY keyChanged)
    Q_PROPERTY(bool watched READ isWatched WRITE setWatched NOTIFY watchedChanged)
    Q_PROPERTY(bool known READ known NOTIFY changed)
    Q_PROPERTY(QString host READ host NOTIFY changed)
    Q_PROPERTY(int port READ port NOTIFY changed)
    Q_PROPERTY(QString title READ title NOTIFY changed)
    Q_PROPERTY(QString parentKey READ parentKey NOTIFY changed)
    Q_PROPERTY(int role READ role NOTIFY changed)
    Q_PROPERTY(int state READ state NOTIFY changed)
    Q_PROPERTY(int severity READ severity NOTIFY changed)
    Q_PROPERTY(QVariant lagSeconds READ lagSeconds NOTIFY changed)
    Q_PROPERTY(int delaySeconds READ delaySeconds NOTIFY changed)
    Q_PROPERTY(bool ioStopped READ ioStopped NOTIFY changed)
    Q_PROPERTY(bool sqlStopped READ sqlStopped NOTIFY changed)
    Q_PROPERTY(int errorNumber READ errorNumber NOTIFY changed)
    Q_PROPERTY(QString errorText READ errorText NOTIFY changed)
    Q_PROPERTY(QVariant lastSeenMs READ lastSeenMs NOTIFY changed)
    Q_PROPERTY(bool downtimed READ downtimed NOTIFY changed)
    Q_PROPERTY(QString downtimeOwner READ downtimeOwner NOTIFY changed)
    Q_PROPERTY(QString downtimeReason READ downtimeReason NOTIFY changed)
    Q_PROPERTY(QVariant downtimeEndMs READ downtimeEndMs NOTIFY changed)
    Q_PROPERTY(bool maintenance READ maintenance NOTIFY changed)
    Q_PROPERTY(bool lostInRecovery READ lostInRecovery NOTIFY changed)
    Q_PROPERTY(double errantCount READ errantCount NOTIFY changed)
    Q_PROPERTY(bool readOnly READ readOnly NOTIFY changed)
    Q_PROPERTY(bool superReadOnly READ superReadOnly NOTIFY changed)
    Q_PROPERTY(int semiSyncMaster READ semiSyncMaster NOTIFY changed)
    Q_PROPERTY(int semiSyncReplica READ semiSyncReplica NOTIFY changed)
    Q_PROPERTY(bool gtid READ gtid NOTIFY changed)
    Q_PROPERTY(QString version READ version NOTIFY changed)
    Q_PROPERTY(QString flavor READ flavor NOTIFY changed)
    Q_PROPERTY(QString binlogFormat READ binlogFormat NOTIFY changed)
    Q_PROPERTY(int replicaCount READ replicaCount NOTIFY changed)
    Q_PROPERTY(QVariantList problems READ problems NOTIFY changed)
    Q_PROPERTY(QString promotionRule READ promotionRule NOTIFY changed)
    Q_PROPERTY(QString dataCenter READ dataCenter NOTIFY changed)
    Q_PROPERTY(QString group READ group NOTIFY changed)
    Q_PROPERTY(QString region READ region NOTIFY changed)
    Q_PROPERTY(QString cluster READ cluster NOTIFY changed)
    Q_PROPERTY(QString clusterAlias READ clusterAlias NOTIFY changed)
    Q_PROPERTY(double serverId READ serverId NOTIFY changed)
    Q_PROPERTY(QString serverUuid READ serverUuid NOTIFY changed)
    Q_PROPERTY(double uptimeSeconds READ uptimeSeconds NOTIFY changed)
    Q_PROPERTY(double latencyMs READ latencyMs NOTIFY changed)
    Q_PROPERTY(QString binlogPosition READ binlogPosition NOTIFY changed)
    Q_PROPERTY(QString executedPosition READ executedPosition NOTIFY changed)
    Q_PROPERTY(QString gtidExecuted READ gtidExecuted NOTIFY changed)
    Q_PROPERTY(QString receivedPosition READ receivedPosition NOTIFY changed)
    Q_PROPERTY(QString gtidReceived READ gtidReceived NOTIFY changed)
    Q_PROPERTY(QString gtidErrant READ gtidErrant NOTIFY changed)
    Q_PROPERTY(bool hasFilters READ hasFilters NOTIFY changed)
    Q_PROPERTY(QString receiver READ receiver NOTIFY changed)
    Q_PROPERTY(QString applier READ applier NOTIFY changed)
    Q_PROPERTY(QStringList replicas READ replicas NOTIFY changed)
    Q_PROPERTY(QString findingKey READ findingKey NOTIFY changed)
    Q_PROPERTY(QString findingCode READ findingCode NOTIFY changed)
    Q_PROPERTY(QString findingSentence READ findingSentence NOTIFY changed)
    Q_PROPERTY(QString why READ why NOTIFY changed)
    Q_PROPERTY(QString remedy READ remedy NOTIFY changed)
    Q_PROPERTY(QVariant lostMs READ lostMs NOTIFY changed)
    Q_PROPERTY(QVariant standingMs READ standingMs NOTIFY changed)
    Q_PROPERTY(int gate READ gate NOTIFY changed)
    Q_PROPERTY(QString gateWhy READ gateWhy NOTIFY changed)
    Q_PROPERTY(QString gateRemedy READ gateRemedy NOTIFY changed)
    Q_PROPERTY(QVariant whyPhrase READ whyPhrase NOTIFY changed)
    Q_PROPERTY(QVariant remedyPhrase READ remedyPhrase NOTIFY changed)
    Q_PROPERTY(QVariant gateWhyPhrase READ gateWhyPhrase NOTIFY changed)
    Q_PROPERTY(QVariant gateRemedyPhrase READ gateRemedyPhrase NOTIFY changed)
    Q_PROPERTY(QVariantList witnesses READ witnesses NOTIFY changed)
    Q_PROPERTY(QVariantList assessedProblems READ assessedProblems NOTIFY assessedProblemsChanged)

public:
    ServerDetails();

    QString key() const { return m_key; }
    void setKey(const QString &key);
    /// While it is set, the facts that change all the time are fetched: the feed does not tell of those.
    bool isWatched() const { return m_fetching.isActive(); }
    void setWatched(bool watched);
    bool known() const { return m_isKnown; }
    void classBegin() override {}
    void componentComplete() override { listenTo(storeOf(this)); }

    QString host() const { return m_facts.key.host; }
    int port() const { return m_facts.key.port; }
    QString title() const { return m_facts.title; }
    QString parentKey() const { return m_facts.master; }
    int role() const { return int(m_facts.role); }
    int state() const { return int(m_facts.state); }
    int severity() const { return int(m_facts.severity); }
    QVariant lagSeconds() const { return orNull(m_facts.lagSeconds); }
    int delaySeconds() const { return m_facts.delaySeconds; }
    bool ioStopped() const { return m_facts.ioStopped; }
    bool sqlStopped() const { return m_facts.sqlStopped; }
    int errorNumber() const { return m_facts.errorNumber; }
    QString errorText() const { return m_facts.errorText; }
    QVariant lastSeenMs() const { return orNull(m_facts.lastSeen); }
    bool downtimed() const { return m_facts.downtimed; }
    QString downtimeOwner() const { return m_facts.downtimeOwner; }
    QString downtimeReason() const { return m_facts.downtimeReason; }
    QVariant downtimeEndMs() const { return orNull(m_facts.downtimeEnd); }
    bool maintenance() const { return m_facts.maintenance; }
    bool lostInRecovery() const { return m_facts.lostInRecovery; }
    double errantCount() const { return double(m_facts.errantCount); }
    bool readOnly() const { return m_facts.readOnly; }
    bool superReadOnly() const { return instance().superReadOnly; }
    int semiSyncMaster() const { return int(m_facts.semiSyncMaster); }
    int semiSyncReplica() const { return int(m_facts.semiSyncReplica); }
    bool gtid() const { return m_facts.gtid; }
    QString version() const { return m_facts.version; }
    QString flavor() const { return m_facts.flavor; }
    QString binlogFormat() const { return m_facts.binlogFormat; }
    int replicaCount() const { return m_facts.replicaCount; }
    QVariantList problems() const { return toVariants(m_facts.problems); }
    QString promotionRule() const { return m_facts.promotionRule; }
    QString dataCenter() const { return m_facts.dataCenter; }
    QString group() const { return m_facts.group; }
    QString region() const { return m_facts.region; }

    QString cluster() const { return fleet().clusterOf(m_known); }
    QString clusterAlias() const { return fleet().aliasOf(cluster()); }
    double serverId() const { return instance().serverId; }
    QString serverUuid() const { return instance().serverUuid; }
    double uptimeSeconds() const { return double(instance().uptimeSeconds); }
    double latencyMs() const { return double(m_known.latencyUs) / 1000; }
    QString binlogPosition() const { return placeText(instance().binlog); }
    QString executedPosition() const { return placeText(instance().replication.executed); }
    QString gtidExecuted() const { return instance().gtidExecuted; }
    QString receivedPosition() const { return placeText(instance().replication.read); }
    QString gtidReceived() const { return instance().replication.retrievedGtid; }
    QString gtidErrant() const { return instance().gtidErrant; }
    bool hasFilters() const { return instance().replication.hasFilters; }
    QString receiver() const { return threadWord(instance().replication.ioThread); }
    QString applier() const { return threadWord(instance().replication.sqlThread); }
    QStringList replicas() const { return m_replicas; }

    QString findingKey() const { return m_finding.key.toString(); }
    QString findingCode() const { return m_finding.mainCode(); }
    QString findingSentence() const { return m_finding.sentence; }
    QString why() const { return m_finding.why; }
    QString remedy() const { return m_finding.remedy; }
    QVariant lostMs() const { return orNull(m_finding.lost); }
    QVariant standingMs() const { return orNull(m_finding.standing); }
    int gate() const { return int(m_finding.gate); }
    QString gateWhy() const { return m_finding.gateWhy; }
    QString gateRemedy() const { return m_finding.gateRemedy; }
    QVariant whyPhrase() const { return m_finding.whyPhrase; }
    QVariant remedyPhrase() const { return m_finding.remedyPhrase; }
    QVariant gateWhyPhrase() const { return m_finding.gateWhyPhrase; }
    QVariant gateRemedyPhrase() const { return m_finding.gateRemedyPhrase; }
    QVariantList witnesses() const { return m_witnesses; }
    /// Those of its cluster's assessment that name it, the most urgent first.
    QVariantList assessedProblems() const { return m_assessedProblems; }

Q_SIGNALS:
    void keyChanged();
    void watchedChanged();
    void changed();
    void assessedProblemsChanged();

protected:
    void refresh(const Changes &changes) override;

private:
    const Instance &instance() const { return m_known.server.instance; }
    static QString placeText(const Coordinates &coordinates);
    static QString threadWord(ThreadState thread);
    void fetch();
    void takeFetched(const ApiAnswer &answer);
    void reread();
    void readFinding();
    void readProblems();

    QString m_key;
    QTimer m_fetching;
    ApiCall m_call;
    bool m_isAsking = false;
    KnownServerPtr m_fetched;
    KnownFinding m_fetchedFinding;
    bool m_isKnown = false;
    KnownServer m_known;
    ServerFacts m_facts;
    KnownFinding m_finding;
    QStringList m_replicas;
    QVariantList m_witnesses, m_assessedProblems;
};

} // namespace baton
