// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/api/apiclient.h"
#include "app/desktop/keyring.h"
#include "app/models/storemodel.h"
#include "app/session/servicenodes.h"

#include <QNetworkAccessManager>

class QJSEngine;
class QQmlEngine;
class QSettings;

namespace baton {

/// The connection to one service, and the summary of the whole fleet. Properties: app/README.md.
class Session final : public QObject, public StoreListener
{
    Q_OBJECT
    QML_ELEMENT
    QML_SINGLETON
    Q_PROPERTY(int state READ state NOTIFY stateChanged)
    Q_PROPERTY(int error READ error NOTIFY stateChanged)
    Q_PROPERTY(QString errorDetail READ errorDetail NOTIFY stateChanged)
    Q_PROPERTY(QVariant staleSinceMs READ staleSinceMs NOTIFY stateChanged)
    Q_PROPERTY(QVariant retryAtMs READ retryAtMs NOTIFY stateChanged)
    Q_PROPERTY(QString address READ address NOTIFY addressChanged)
    Q_PROPERTY(QString user READ user NOTIFY addressChanged)
    Q_PROPERTY(bool isDemo READ isDemo NOTIFY addressChanged)
    Q_PROPERTY(bool teaches READ teaches NOTIFY addressChanged)
    Q_PROPERTY(QVariantList saved READ saved NOTIFY savedChanged)
    Q_PROPERTY(QString keyringError READ keyringError NOTIFY keyringErrorChanged)
    Q_PROPERTY(bool mayWrite READ mayWrite NOTIFY mayWriteChanged)
    Q_PROPERTY(QVariantList failedNodes READ failedNodes NOTIFY failedNodesChanged)
    Q_PROPERTY(QString nodeName READ nodeName NOTIFY nodeChanged)
    Q_PROPERTY(QString leaderName READ leaderName NOTIFY nodeChanged)
    Q_PROPERTY(QString version READ version NOTIFY nodeChanged)
    Q_PROPERTY(bool isLeader READ isLeader NOTIFY nodeChanged)
    Q_PROPERTY(bool nodeHealthy READ nodeHealthy NOTIFY nodeChanged)
    Q_PROPERTY(QString nodeWhy READ nodeWhy NOTIFY nodeChanged)
    Q_PROPERTY(bool recoveriesDisabled READ recoveriesDisabled NOTIFY nodeChanged)
    Q_PROPERTY(double nowMs READ nowMs NOTIFY ticked)
    Q_PROPERTY(QVariant heardMs READ heardMs NOTIFY ticked)
    Q_PROPERTY(int clusterCount READ clusterCount NOTIFY countsChanged)
    Q_PROPERTY(int serverCount READ serverCount NOTIFY countsChanged)
    Q_PROPERTY(int problemCount READ problemCount NOTIFY countsChanged)
    Q_PROPERTY(int worst READ worst NOTIFY countsChanged)
    Q_PROPERTY(bool assessed READ isAssessed NOTIFY countsChanged)
    Q_PROPERTY(QString worstCluster MEMBER m_worstCluster NOTIFY countsChanged)
    Q_PROPERTY(bool lacksAssessment MEMBER m_lacksAssessment NOTIFY countsChanged)

public:
    /// Both outlive the session. The settings keep the last address and user, never a password.
    Session(Store &store, QSettings &settings);
    ~Session() override;
    /// The engine's session, put there with giveSession().
    static Session *create(QQmlEngine *engine, QJSEngine *);

    /// `address`: that of one node, or those of several with commas between them. Without a password, one that the keyring holds is used.
    Q_INVOKABLE void connectTo(const QString &address, const QString &user, const QString &password);
    /// The same. Once the service has let the user in, the password is put into the keyring or, without `keeps`, taken out of it.
    Q_INVOKABLE void signIn(const QString &address, const QString &user, const QString &password, bool keeps);
    Q_INVOKABLE bool hasPassword(const QString &address, const QString &user) const;
    Q_INVOKABLE void dismissKeyringError() { setKeyringError({}); }
    Q_INVOKABLE void tryDemo();
    /// The demonstration, stopped at one moment of it, for pictures.
    Q_INVOKABLE void playDemoAt(qint64 elapsedMs);
    /// In the demonstration: the master of its stage dies now.
    Q_INVOKABLE void killDemoMaster();
    Q_INVOKABLE void forgetSaved(const QString &address);
    Q_INVOKABLE void disconnectNow();
    Q_INVOKABLE void retryNow();
    Q_INVOKABLE QString aliasOf(const QString &cluster) const { return feedState().aliasOf(cluster); }
    Q_INVOKABLE QString clusterOf(const QString &key) const;
    /// The name to show for a server; empty for an empty key.
    Q_INVOKABLE QString titleOf(const QString &key) const;

    int state() const { return m_state; }
    int error() const { return m_error; }
    QString errorDetail() const { return m_errorDetail; }
    QVariant staleSinceMs() const;
    QVariant retryAtMs() const;
    QString address() const { return m_address; }
    QString user() const { return m_user; }
    bool isDemo() const { return m_isDemo; }
    bool teaches() const { return m_teaches; }
    QVariantList saved() const;
    QString keyringError() const { return m_keyringError; }
    bool mayWrite() const { return m_mayWrite; }
    QVariantList failedNodes() const { return m_failedNodes; }
    QString nodeName() const { return node().hostname; }
    QString leaderName() const { return node().leader; }
    QString version() const { return node().version; }
    bool isLeader() const { return node().isLeader; }
    bool nodeHealthy() const { return node().healthy; }
    QString nodeWhy() const { return node().why; }
    bool recoveriesDisabled() const { return node().recoveriesDisabled; }
    double nowMs() const { return double(m_now); }
    QVariant heardMs() const;
    int clusterCount() const { return int(feedState().members.size()); }
    int serverCount() const { return int(feedState().servers.size()); }
    int problemCount() const { return m_problemCount; }
    int worst() const { return m_worst; }
    bool isAssessed() const { return m_store.state().isAssessed; }

    /// The operations of the connected service; those of the demo fleet are made up. Null while disconnected.
    const ApiClient *api() const { return m_api ? &*m_api : nullptr; }

    /// One for each node that the user has named.
    std::vector<ApiClient> apiOfEachNode();

    /// Plays `feed` instead of connecting to an address.
    void play(std::unique_ptr<Feed> feed);

Q_SIGNALS:
    void stateChanged();
    void addressChanged();
    void savedChanged();
    void keyringErrorChanged();
    void mayWriteChanged();
    void failedNodesChanged();
    void nodeChanged();
    void ticked();
    void countsChanged();

protected:
    void refresh(const Changes &changes) override;

private:
    const FleetState &feedState() const { return m_store.state(); }
    const KnownNode &node() const { return feedState().node; }
    void letGo();
    void begin(const QString &address, const QString &user, bool demo);
    void enter(ui::SessionState::Value state, ui::SessionError::Value error = ui::SessionError::None,
               const QString &detail = {});
    void lost(ui::SessionError::Value error, const QString &detail, int retryInMs);
    void open(const QString &password);
    void useNode();
    void goLive();
    void save(const QVariantList &services);
    void askRights();
    void setKeyringError(const QString &why);
    void setMayWrite(bool may);
    void setFailedNodes(const QVariantList &nodes);
    void tick();
    Feed::Taker taker();

    Store &m_store;
    QSettings &m_settings;
    Keyring m_keyring;
    std::unique_ptr<QObject> m_keyringQuestion; ///< destroyed to ignore its answer
    std::function<void()> m_onSignedIn;
    QString m_keyringError;
    QNetworkAccessManager m_network;
    std::optional<ServiceNodes> m_nodes;
    QTimer m_nextNode, m_seekLeader, m_askRights;
    std::optional<ApiClient> m_api;
    ApiCall m_callerCall;
    QVariantList m_failedNodes;
    std::unique_ptr<Feed> m_feed;
    ui::SessionState::Value m_state = ui::SessionState::Disconnected;
    ui::SessionError::Value m_error = ui::SessionError::None;
    QString m_errorDetail, m_address, m_user;
    bool m_isDemo = false, m_teaches = false, m_mayWrite = true;
    MaybeMs m_heard, m_staleSince, m_retryAt;
    LocalMs m_now;
    QTimer m_tick;
    int m_problemCount = 0;
    ui::Severity::Value m_worst = ui::Severity::Ok;
    QString m_worstCluster;
    bool m_lacksAssessment = false; ///< of some cluster
};

void giveSession(QQmlEngine &engine, Session &session);
/// The session given with giveSession(); null without.
Session *sessionOf(const QQmlEngine &engine);
/// The API of the service that the engine's session is connected to; null while disconnected.
const ApiClient *apiFor(const QObject &object);
/// Why the service did not do or tell what was asked.
ui::Refusal::Value refusalOf(ApiOutcome outcome);

} // namespace baton
