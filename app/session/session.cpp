// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/session.h"

#include "app/demo/demofeed.h"
#include "app/feed/address.h"
#include "app/models/factroles.h"
#include "app/models/findingsmodel.h"
#include "app/state/facts.h"

#include <QJSEngine>
#include <QQmlEngine>
#include <QSettings>

namespace baton {

using namespace ui;

constexpr const char *kSessionProperty = "batonSession";
constexpr int kRefreshMs = 100;
static const QString kAddressSetting = QStringLiteral("session/address");
static const QString kUserSetting = QStringLiteral("session/user");
static const QString kSavedSetting = QStringLiteral("session/saved");
constexpr qsizetype kMostSaved = 6;

void giveSession(QQmlEngine &engine, Session &session)
{
    engine.setProperty(kSessionProperty, QVariant::fromValue(&session));
}

Session *sessionOf(const QQmlEngine &engine)
{
    return engine.property(kSessionProperty).value<Session *>();
}

const ApiClient *apiFor(const QObject &object)
{
    const QQmlEngine *engine = qmlEngine(&object);
    const Session *session = engine ? sessionOf(*engine) : nullptr;
    return session ? session->api() : nullptr;
}

Refusal::Value refusalOf(ApiOutcome outcome)
{
    switch (outcome) {
    case ApiOutcome::Done: return Refusal::None;
    case ApiOutcome::Refused: return Refusal::NotAllowed;
    case ApiOutcome::LeaderElsewhere: return Refusal::LeaderElsewhere;
    case ApiOutcome::NotReached: return Refusal::NotReached;
    case ApiOutcome::Outdated:
    case ApiOutcome::Failed: break;
    }
    return Refusal::Said;
}

Session *Session::create(QQmlEngine *engine, QJSEngine *)
{
    Session *session = sessionOf(*engine);
    if (session)
        QJSEngine::setObjectOwnership(session, QJSEngine::CppOwnership);
    return session;
}

Session::Session(Store &store, QSettings &settings)
    : m_store(store)
    , m_settings(settings)
    , m_keyring(settings)
    , m_address(settings.value(kAddressSetting).toString())
    , m_user(settings.value(kUserSetting).toString())
    , m_now(store.now())
{
    listenTo(&store, kRefreshMs);
    connect(&m_tick, &QTimer::timeout, this, &Session::tick);
    m_tick.start(1000);
    m_nextNode.setSingleShot(true);
    connect(&m_nextNode, &QTimer::timeout, this, &Session::useNode);
    connect(&m_keyring, &Keyring::failed, this, &Session::setKeyringError);
    m_askRights.setInterval(3s); // a reload may change them; the response names failed nodes, too
    connect(&m_askRights, &QTimer::timeout, this, &Session::askRights);
    m_seekLeader.setInterval(2s);
    connect(&m_seekLeader, &QTimer::timeout, this, [this] {
        if (m_state == SessionState::Live && !isLeader())
            m_nodes->seekLeader(m_network, [this] { m_nextNode.start(0); });
    });
}

Session::~Session() = default;

void Session::letGo()
{
    m_nextNode.stop();
    m_seekLeader.stop();
    m_askRights.stop();
    m_keyringQuestion.reset();
    m_onSignedIn = {};
    setKeyringError({});
    m_nodes.reset();
    m_callerCall = {};
    m_feed.reset();
    m_api.reset();
    m_store.clear();
    m_heard.reset();
    m_isDemo = m_teaches = false;
    setMayWrite(true);
    setFailedNodes({});
}

void Session::begin(const QString &address, const QString &user, bool demo)
{
    letGo();
    m_isDemo = demo;
    if (!demo) {
        m_address = address;
        m_user = user;
    }
    enter(SessionState::Connecting);
    Q_EMIT addressChanged();
}

void Session::connectTo(const QString &address, const QString &user, const QString &password)
{
    begin(address.trimmed(), user, false);
    if (!password.isEmpty() || !hasPassword(address, user))
        return open(password);
    m_keyringQuestion = std::make_unique<QObject>();
    m_keyring.read(Keyring::accountOf(m_address, user), m_keyringQuestion.get(),
                   [this](const QString &kept) { open(kept); });
}

void Session::signIn(const QString &address, const QString &user, const QString &password, bool keeps)
{
    connectTo(address, user, password);
    m_onSignedIn = [this, account = Keyring::accountOf(m_address, user), password, keeps] {
        if (!keeps)
            m_keyring.forget(account);
        else if (!password.isEmpty())
            m_keyring.keep(account, password);
    };
}

bool Session::hasPassword(const QString &address, const QString &user) const
{
    return m_keyring.holds(Keyring::accountOf(address.trimmed(), user));
}

void Session::setKeyringError(const QString &why)
{
    if (std::exchange(m_keyringError, why) != why)
        Q_EMIT keyringErrorChanged();
}

void Session::open(const QString &password)
{
    Result<ServiceNodes> nodes = ServiceNodes::parse(m_address, m_user, password);
    if (!nodes.ok()) {
        enter(SessionState::Failed, SessionError::BadAddress, nodes.error().message);
        return;
    }
    m_settings.setValue(kAddressSetting, m_address);
    m_settings.setValue(kUserSetting, m_user);
    m_nodes = std::move(nodes).value();
    if (m_nodes->hasOthers())
        m_seekLeader.start();
    useNode();
}

void Session::useNode()
{
    m_api.emplace(m_network, m_nodes->used());
    // The numbers of one node's changes mean nothing to another, so with several each connection begins with a snapshot.
    play(std::make_unique<FeedClient>(
        m_nodes->used(), taker(), [this] { return m_nodes->hasOthers() ? QString() : feedState().sequenceText(); }));
}

std::vector<ApiClient> Session::apiOfEachNode()
{
    std::vector<ApiClient> apis;
    if (m_nodes) {
        for (const FeedTarget &node : m_nodes->all())
            apis.emplace_back(m_network, node);
    } else if (m_api) {
        apis.push_back(*m_api);
    }
    return apis;
}

QVariantList Session::saved() const
{
    return m_settings.value(kSavedSetting).toList();
}

static QVariantList servicesWithout(QVariantList services, const QString &address)
{
    services.removeIf(
        [&address](const QVariant &one) { return one.toMap().value(QStringLiteral("address")) == address; });
    return services;
}

void Session::forgetSaved(const QString &address)
{
    m_settings.sync();
    save(servicesWithout(saved(), address));
}

/// The passwords for a service that leaves the list are deleted with it.
void Session::save(const QVariantList &services)
{
    QStringList addresses;
    for (const QVariant &service : services)
        addresses << service.toMap().value(QStringLiteral("address")).toString();
    m_keyring.forgetAllBut(addresses);
    m_settings.setValue(kSavedSetting, services);
    m_settings.sync();
    Q_EMIT savedChanged();
}

/// Remembers a service that has let this user in, and asks what the user may do.
void Session::goLive()
{
    if (m_nodes) {
        const QVariant service = QVariantMap{{QStringLiteral("address"), m_address}, {QStringLiteral("user"), m_user}};
        m_settings.sync(); // another console may have added to the list
        save(QVariantList{service} + servicesWithout(saved(), m_address).mid(0, kMostSaved - 1));
        if (const auto act = std::exchange(m_onSignedIn, {}))
            act();
        askRights();
        m_askRights.start();
    }
    enter(SessionState::Live);
}

void Session::askRights()
{
    // An earlier version does not tell, and refuses what it has to.
    m_callerCall =
        m_api->ask(ApiMethod::Get, {QStringLiteral("v2"), QStringLiteral("caller")}, [this](const ApiAnswer &answer) {
            setMayWrite(answer.details[u"mayWrite"].toBool(m_mayWrite));
            if (answer.outcome == ApiOutcome::Done)
                setFailedNodes(answer.details[u"node"][u"failedMembers"].toArray().toVariantList());
        });
}

void Session::setFailedNodes(const QVariantList &nodes)
{
    if (std::exchange(m_failedNodes, nodes) != nodes)
        Q_EMIT failedNodesChanged();
}

void Session::setMayWrite(bool may)
{
    if (std::exchange(m_mayWrite, may) != may)
        Q_EMIT mayWriteChanged();
}

void Session::killDemoMaster()
{
    if (auto *demo = qobject_cast<DemoFeed *>(m_feed.get()))
        demo->killMaster();
}

void Session::tryDemo()
{
    begin({}, {}, true);
    play(std::make_unique<DemoFeed>(taker(), [this] { return m_store.now(); }));
    m_teaches = true;
    Q_EMIT addressChanged();
}

void Session::playDemoAt(qint64 elapsedMs)
{
    begin({}, {}, true);
    auto demo = std::make_unique<DemoFeed>(taker(), [this] { return m_store.now(); });
    DemoFeed &stands = *demo;
    play(std::move(demo));
    stands.standAt(elapsedMs);
    m_tick.stop(); // pictures must not depend on the clock
}

Feed::Taker Session::taker()
{
    return [this](const QByteArray &message) { return m_store.take(message); };
}

void Session::play(std::unique_ptr<Feed> feed)
{
    m_feed = std::move(feed);
    if (std::exchange(m_teaches, false))
        Q_EMIT addressChanged();
    if (QNetworkAccessManager *answers = m_feed->answers())
        m_api.emplace(*answers, FeedTarget{*feedUrl(QStringLiteral("demo")), {}, {}});
    connect(m_feed.get(), &Feed::heard, this, [this] { m_heard = m_store.now(); });
    connect(m_feed.get(), &Feed::live, this, [this] {
        m_heard = m_store.now();
        if (m_state != SessionState::Live && feedState().complete)
            goLive();
    });
    connect(m_feed.get(), &Feed::lost, this, &Session::lost);
    m_feed->start();
}

void Session::lost(SessionError::Value error, const QString &detail, int retryInMs)
{
    const bool isUnwelcome = error == SessionError::NotAuthorized || error == SessionError::Forbidden;
    if (m_nodes && m_nodes->hasOthers() && !isUnwelcome && !m_nextNode.isActive()) {
        retryInMs = m_nodes->useNext() ? 2000 : 0;
        m_nextNode.start(retryInMs);
    }
    m_retryAt = retryInMs < 0 ? MaybeMs() : m_store.now() + retryInMs;
    enter(feedState().complete ? SessionState::Stale : SessionState::Failed, error, detail);
}

void Session::enter(SessionState::Value state, SessionError::Value error, const QString &detail)
{
    if (state != SessionState::Stale)
        m_staleSince.reset();
    else if (!m_staleSince)
        m_staleSince = m_heard;
    if (state == SessionState::Live || state == SessionState::Disconnected || state == SessionState::Connecting)
        m_retryAt.reset();
    m_state = state;
    m_error = error;
    m_errorDetail = detail;
    Q_EMIT stateChanged();
    tick();
}

void Session::disconnectNow()
{
    letGo();
    enter(SessionState::Disconnected);
    Q_EMIT addressChanged();
}

void Session::retryNow()
{
    if (m_nextNode.isActive())
        m_nextNode.start(0);
    else if (m_feed)
        m_feed->retryNow();
}

QString Session::clusterOf(const QString &key) const
{
    const KnownServerPtr known = feedState().find(key);
    return known ? feedState().clusterOf(*known) : QString();
}

QString Session::titleOf(const QString &key) const
{
    const KnownServerPtr known = feedState().find(key);
    return known ? baton::titleOf(*known) : key;
}

QVariant Session::staleSinceMs() const
{
    return orNull(m_staleSince);
}

QVariant Session::retryAtMs() const
{
    return orNull(m_retryAt);
}

QVariant Session::heardMs() const
{
    return orNull(m_heard);
}

void Session::tick()
{
    m_now = m_store.now();
    Q_EMIT ticked();
}

void Session::refresh(const Changes &changes)
{
    if (changes.node || changes.everything)
        Q_EMIT nodeChanged();
    int problems = 0;
    Severity::Value worst = Severity::Ok;
    const QList<Trouble> troubles = troublesOf(m_store);
    m_worstCluster = troubles.value(0).cluster;
    for (const Trouble &trouble : troubles) {
        problems += int(trouble.counts);
        worst = std::max(worst, trouble.severity);
    }
    m_problemCount = problems;
    m_worst = worst;
    m_lacksAssessment = std::ranges::any_of(feedState().members.keys(), [this](const QString &cluster) {
        return !m_store.digest(cluster).summary.isAssessed;
    });
    Q_EMIT countsChanged();
}

} // namespace baton
