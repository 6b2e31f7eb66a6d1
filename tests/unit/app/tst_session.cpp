// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commandline.h"
#include "app/demo/demoscript.h"
#include "app/models/topologymodel.h"
#include "app/session/languages.h"
#include "app/session/preferences.h"
#include "app/session/session.h"
#include "tests/support/testmain.h"
#include "tests/unit/app/messages.h"

#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>

using namespace baton;
using namespace baton::test;
using namespace baton::ui;

namespace {

/// A feed whose messages the test sets.
class ScriptedFeed final : public Feed
{
public:
    void start() override {}
};

} // namespace

class TstSession : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init();
    void badAddress();
    void liveAndStale();
    void failsWithoutAPicture();
    void remembersTheAddressOnly();
    void demoIsReadWithoutComplaint();
    void demoTellsAFailover();
    void theDemoKillsOnlyOnRequest();
    void languageThatFits_data();
    void languageThatFits();
    void languageIsRemembered();
    void themeAndWindowAreRemembered();
    void commandLines_data();
    void commandLines();

private:
    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<QSettings> m_settings;
    LocalMs m_now = kNow;
};

void TstSession::init()
{
    m_settings.reset(); // it writes as it ends, and would make its removed folder again
    m_folder = std::make_unique<QTemporaryDir>();
    m_settings = std::make_unique<QSettings>(m_folder->filePath(words("console.ini")), QSettings::IniFormat);
    m_now = kNow;
}

void TstSession::badAddress()
{
    Store store([this] { return m_now; });
    Session session(store, *m_settings);
    QCOMPARE(session.state(), int(SessionState::Disconnected));
    session.connectTo(words("my host"), {}, {});
    QCOMPARE(session.state(), int(SessionState::Failed));
    QCOMPARE(session.error(), int(SessionError::BadAddress));
    QVERIFY(session.errorDetail().contains(u"my host"));
    QVERIFY(session.retryAtMs().isNull());
}

void TstSession::liveAndStale()
{
    Store store([this] { return m_now; });
    Session session(store, *m_settings);
    auto owned = std::make_unique<ScriptedFeed>();
    ScriptedFeed &feed = *owned;
    session.play(std::move(owned));
    store.take(smallFleet());
    Q_EMIT feed.live();
    QCOMPARE(session.state(), int(SessionState::Live));
    store.flush();
    QCOMPARE(session.serverCount(), 4);
    QCOMPARE(session.clusterOf(words("c:3306")), words("m:3306"));
    m_now += 7000;
    Q_EMIT feed.lost(SessionError::Timeout, words("no sign of life"), 300);
    QCOMPARE(session.state(), int(SessionState::Stale));
    QCOMPARE(session.staleSinceMs().toDouble(), double(kNow)); // since the last message, not since the loss was noticed
    QCOMPARE(session.retryAtMs().toDouble(), double(m_now + 300));
    QCOMPARE(session.serverCount(), 4);
    Q_EMIT feed.lost(SessionError::Refused, words("nobody"), 600);
    QCOMPARE(session.staleSinceMs().toDouble(), double(kNow));
    QCOMPARE(session.error(), int(SessionError::Refused));
    Q_EMIT feed.live();
    QCOMPARE(session.state(), int(SessionState::Live));
    QVERIFY(session.staleSinceMs().isNull() && session.retryAtMs().isNull());
    session.disconnectNow();
    QCOMPARE(session.state(), int(SessionState::Disconnected));
    QCOMPARE(session.serverCount(), 0);
}

void TstSession::failsWithoutAPicture()
{
    Store store([this] { return m_now; });
    Session session(store, *m_settings);
    auto owned = std::make_unique<ScriptedFeed>();
    ScriptedFeed &feed = *owned;
    session.play(std::move(owned));
    Q_EMIT feed.lost(SessionError::NotAuthorized, words("401"), -1);
    QCOMPARE(session.state(), int(SessionState::Failed));
    QVERIFY(session.retryAtMs().isNull());
}

void TstSession::remembersTheAddressOnly()
{
    {
        Store store([this] { return m_now; });
        Session session(store, *m_settings);
        session.connectTo(words("127.0.0.1:1"), words("ann"), words("s3cret"));
    }
    m_settings->sync();
    QFile file(m_settings->fileName());
    QVERIFY(file.open(QIODevice::ReadOnly));
    QVERIFY(!file.readAll().contains("s3cret"));
    Store store([this] { return m_now; });
    const Session session(store, *m_settings);
    QCOMPARE(session.address(), words("127.0.0.1:1"));
    QCOMPARE(session.user(), words("ann"));
}

/// Three rounds: every message is understood, in order, and the stage has one master at the end of each.
void TstSession::demoIsReadWithoutComplaint()
{
    DemoScript script(kNow, Wall(std::chrono::milliseconds(kNow)));
    FleetState state;
    for (const QByteArray &message : script.opening())
        QVERIFY(applyMessage(state, message, kNow).reading != Reading::Malformed);
    QCOMPARE(state.members.size(), 6);
    QVERIFY(state.servers.size() > 90);
    for (int round = 1; round <= 3; ++round) {
        for (const QByteArray &message : script.advanceTo(round * DemoScript::kRoundMs)) {
            const Applied applied = applyMessage(state, message, kNow);
            QVERIFY2(applied.reading == Reading::Applied, message.left(300).constData());
        }
        QCOMPARE(state.members.size(), 6);
        QCOMPARE(state.recoveries.size(), round);
        int masters = 0;
        for (const KnownServerPtr &server : std::as_const(state.servers)) {
            const bool stage = state.aliasOf(server->server.clusterName) == u"shop-main";
            masters += stage && factsOf(state, *server).role == ServerRole::Master;
        }
        QCOMPARE(masters, 1);
    }
    // A reader that connects later sees the same.
    FleetState late;
    for (const QByteArray &message : script.opening())
        applyMessage(late, message, kNow);
    QCOMPARE(late.members, state.members);
}

void TstSession::demoTellsAFailover()
{
    Store store([this] { return m_now; });
    TopologyModel drawing;
    drawing.listenTo(&store);
    drawing.setMoveMs(0);
    DemoScript script(kNow, Wall(std::chrono::milliseconds(kNow)));
    const auto play = [&](const QList<QByteArray> &messages) {
        for (const QByteArray &message : messages)
            store.take(message);
        store.flush();
    };
    play(script.opening());
    drawing.setCluster(words("db-03.shop.example:3306"));
    const int servers = drawing.count();
    QCOMPARE(servers, 13);
    QCOMPARE(drawing.rootKey(), words("db-03.shop.example:3306"));
    QCOMPARE(drawing.worstKey(), QString());
    play(script.advanceTo(DemoScript::kDeathMs + 500));
    QCOMPARE(drawing.worstKey(), words("db-03.shop.example:3306"));
    QVERIFY(drawing.edges()->edges()[EdgeStyle::Dotted].size() >= 7);
    play(script.advanceTo(DemoScript::kDeathMs + 5000));
    QCOMPARE(drawing.rootKey(), words("db-07.shop.example:3306"));
    QCOMPARE(drawing.count(), servers); // the dead one is still drawn, below
    const int dead = drawing.indexOf(words("db-03.shop.example:3306"));
    QVERIFY(drawing.value(dead, "lostInRecovery").toBool());
    QCOMPARE(drawing.value(dead, "severity").toInt(), int(Severity::Warning));
    play(script.advanceTo(DemoScript::kRoundMs - 1000));
    QCOMPARE(drawing.value(dead, "role").toInt(), int(ServerRole::Replica));
    QCOMPARE(drawing.value(dead, "parentKey").toString(), words("db-07.shop.example:3306"));
}

void TstSession::theDemoKillsOnlyOnRequest()
{
    DemoScript script(kNow, Wall(std::chrono::milliseconds(kNow)));
    script.setWaitsForUser(true);
    QCOMPARE(script.advanceTo(2 * DemoScript::kRoundMs).join().count("recovery-begun"), 0);
    script.killMaster();
    QCOMPARE(script.advanceTo(5 * DemoScript::kRoundMs).join().count("recovery-begun"), 1);
}

void TstSession::languageThatFits_data()
{
    QTest::addColumn<QStringList>("preferred");
    QTest::addColumn<QString>("code");
    const auto row = [](const char *name, const QStringList &preferred, const char *code) {
        QTest::newRow(name) << preferred << words(code);
    };
    row("nothing", {}, "en");
    row("none of ours", {words("de-DE"), words("fr")}, "en");
    row("mainland", {words("zh-Hans-CN")}, "zh_CN");
    row("old spelling", {words("zh_TW")}, "zh_TW");
    row("Hong Kong", {words("zh-HK")}, "zh_TW");
    row("Taiwan", {words("zh-Hant-TW"), words("en")}, "zh_TW");
    row("the first that is ours", {words("de"), words("en-GB"), words("zh-CN")}, "en");
    row("Chinese and nothing more", {words("zh")}, "zh_CN");
}

void TstSession::languageThatFits()
{
    QFETCH(QStringList, preferred);
    QTEST(Languages::bestOf(preferred), "code");
}

void TstSession::languageIsRemembered()
{
    {
        Languages languages(*m_settings);
        QSignalSpy changed(&languages, &Languages::currentChanged);
        languages.setCurrent(words("zh_TW"));
        languages.setCurrent(words("tlh"));
        QCOMPARE(changed.count(), 1);
        QCOMPARE(languages.available().size(), 3);
        languages.use(words("zh_CN")); // for now only
        QCOMPARE(languages.current(), words("zh_CN"));
    }
    QCOMPARE(Languages(*m_settings).current(), words("zh_TW"));
}

void TstSession::themeAndWindowAreRemembered()
{
    {
        Preferences fresh(*m_settings);
        QCOMPARE(fresh.theme(), QString());
        QCOMPARE(fresh.windowWidth(), 0);
        fresh.setTheme(words("light"));
        fresh.setWindowWidth(1700);
        fresh.setWindowHeight(900);
        fresh.setMaximized(true);
    }
    m_settings->sync();
    QSettings again(m_settings->fileName(), QSettings::IniFormat);
    Preferences kept(again);
    QCOMPARE(kept.theme(), words("light"));
    QCOMPARE(QSize(kept.windowWidth(), kept.windowHeight()), QSize(1700, 900));
    QVERIFY(kept.maximized());
    QSignalSpy changes(&kept, &Preferences::themeChanged);
    kept.setTheme(words("pink")); // no theme: the system's
    QCOMPARE(kept.theme(), QString());
    QCOMPARE(changes.count(), 1);
}

void TstSession::commandLines_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QString>("error"); ///< part of it; empty: accepted
    const auto row = [](const char *line, const char *error) {
        QTest::newRow(line) << words(line).split(u' ') << words(error);
    };
    row("--demo", "");
    row("--connect db-mgr:3000 --user ann --theme dark --language zh_TW", "");
    row("--screenshots /tmp/x", "screenshots");
    row("--trace", "trace");
    row("--help", "");
    row("--version", "");
    row("--theme blue", "dark, light");
    row("--language de", "zh_CN");
    row("--demo --connect x", "cannot be combined");
    row("db-mgr", "--connect db-mgr");
    row("--conect x", "conect");
}

void TstSession::commandLines()
{
    QFETCH(QStringList, arguments);
    QFETCH(QString, error);
    const auto line = parseCommandLine(QStringList(words("baton-console")) + arguments);
    QCOMPARE(line.ok(), error.isEmpty());
    if (!line.ok())
        QVERIFY2(line.error().message.contains(error), qPrintable(line.error().message));
    else if (arguments.contains(words("--connect")))
        QCOMPARE(line->address, words("db-mgr:3000"));
    else
        QCOMPARE(line->answer.isEmpty(),
                 !arguments.contains(words("--help")) && !arguments.contains(words("--version")));
}

BATON_TEST(TstSession)
#include "tst_session.moc"
