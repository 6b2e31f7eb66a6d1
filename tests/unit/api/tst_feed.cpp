// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/durability/serverrecord.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

#include <QNetworkRequest>
#include <QWebSocket>
#include <thread>

using namespace baton;
using namespace baton::test;
using namespace std::chrono_literals;

/// A reader of the feed that keeps every message.
struct Reader {
    explicit Reader(quint16 port, const QString &query = {}, const QString &origin = {}, const QByteArray &login = {})
        : socket(origin)
    {
        QObject::connect(&socket, &QWebSocket::textMessageReceived, &socket, [this](const QString &text) {
            messages.append(QJsonDocument::fromJson(text.toUtf8()).object());
        });
        QNetworkRequest request(QUrl(QStringLiteral("ws://127.0.0.1:%1/api/v2/feed%2").arg(port).arg(query)));
        if (!login.isEmpty())
            request.setRawHeader("Authorization", "Basic " + login.toBase64());
        socket.open(request);
    }
    /// The number-th message; empty when it does not come.
    QJsonObject at(int number)
    {
        RawClient::spin([&] { return messages.size() > number; });
        return messages.value(number);
    }
    QString type(int number) { return at(number)[u"type"].toString(); }
    QWebSocket socket;
    QList<QJsonObject> messages;
};

/// A WebSocket handshake byte by byte: Qt's own client turns close code 1013, which it does not know, into 1002.
static const QByteArray kHandshake =
    "GET /api/v2/feed HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
    "Sec-WebSocket-Key: a2tra2tra2tra2tra2traw==\r\nSec-WebSocket-Version: 13\r\n\r\n";
static const QByteArray kTryAgainLater = "\x03\xf5"; // 1013 as a close frame has it

class TstFeed : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void beginsWithASnapshot()
    {
        ServiceFixture fixture({}, [](ServiceFixture &before) {
            before.fleet.views = {before.deadMaster()};
            before.history.recoveries = {before.recovery()};
        });
        Reader reader(fixture.service->port());
        QCOMPARE(reader.type(0), QStringLiteral("hello"));
        QCOMPARE(reader.type(1), QStringLiteral("snapshot"));
        const QJsonObject snapshot = reader.at(1);
        QCOMPARE(snapshot[u"seq"].toString(), reader.at(0)[u"seq"].toString());
        QVERIFY(snapshot[u"seq"].toString().endsWith(QStringLiteral(":0")));
        QCOMPARE(snapshot[u"instances"].toArray().size(), 3);
        QCOMPARE(snapshot[u"instances"][0][u"observation"][u"contact"].toString(), QStringLiteral("answered"));
        QVERIFY(snapshot[u"instances"][0][u"instance"][u"Key"].isObject());
        QCOMPARE(snapshot[u"clusters"][0][u"ClusterAlias"].toString(), QStringLiteral("main"));
        QCOMPARE(snapshot[u"findings"][0][u"analysis"][u"Analysis"].toString(), QStringLiteral("DeadMaster"));
        QCOMPARE(snapshot[u"findings"][0][u"evidence"][u"gate"][u"gate"].toString(), toString(Gate::FilteredOut));
        QCOMPARE(snapshot[u"recoveries"][0][u"recovery"][u"UID"].toString(), QStringLiteral("17:abc"));
        QCOMPARE(snapshot[u"node"][u"hostname"].toString(), QStringLiteral("node1"));
    }

    /// One event of each kind, published from another thread, arrives as its kind with what belongs to it.
    void numbersChanges()
    {
        ServiceFixture fixture;
        Reader reader(fixture.service->port());
        QCOMPARE(reader.type(1), QStringLiteral("snapshot"));
        const InstanceKey key{QStringLiteral("db1"), 3301};
        StepRecord step;
        step.recoveryUid = QStringLiteral("17:abc");
        step.state = StepState::Done;
        Marks marks;
        marks.tags = {{QStringLiteral("role"), QStringLiteral("\"backup\"")}};
        const QList<std::pair<QString, Event>> events = {
            {QStringLiteral("instance-changed"), event::InstanceChanged{fixture.fleet.snapshot->find(key)}},
            {QStringLiteral("instance-removed"), event::InstanceRemoved{key, QStringLiteral("db1:3301")}},
            {QStringLiteral("cluster-changed"),
             event::ClusterChanged{fixture.fleet.snapshot->findCluster(QStringLiteral("main"))}},
            {QStringLiteral("cluster-removed"), event::ClusterRemoved{QStringLiteral("db1:3301")}},
            {QStringLiteral("finding-opened"), event::FindingOpened{fixture.deadMaster()}},
            {QStringLiteral("finding-changed"), event::FindingChanged{fixture.deadMaster()}},
            {QStringLiteral("finding-closed"), event::FindingClosed{key, QStringLiteral("db1:3301")}},
            {QStringLiteral("recovery-begun"), event::RecoveryBegun{fixture.recovery(), {}}},
            {QStringLiteral("recovery-planned"), event::RecoveryPlanned{QStringLiteral("17:abc"), {}}},
            {QStringLiteral("recovery-step"), event::RecoveryStep{step}},
            {QStringLiteral("recovery-ended"), event::RecoveryEnded{fixture.recovery()}},
            {QStringLiteral("recovery-changed"), event::RecoveryChanged{fixture.recovery()}},
            {QStringLiteral("marks-changed"), event::MarksChanged{key, marks}},
            {QStringLiteral("pool-changed"), event::PoolChanged{QStringLiteral("readers"), {key}}},
            {QStringLiteral("audit"), event::AuditAdded{{fixture.clock.wall(), QStringLiteral("tag"), {}, {}, {}}}},
            {QStringLiteral("downtime-changed"),
             event::DowntimeChanged{key, Downtime{QStringLiteral("me"), {}, {}, {}}}},
            {QStringLiteral("readiness-changed"), event::ReadinessChanged{}},
            {QStringLiteral("node-health"), event::NodeHealth{fixture.node.facts}},
            {QStringLiteral("plan-begun"), event::ChangeBegun{QStringLiteral("change:1"), {}}},
            {QStringLiteral("plan-ended"),
             event::ChangeEnded{QStringLiteral("change:1"), {}, false, true, {QStringLiteral("why")}}},
            {QStringLiteral("assessment-changed"), event::AssessmentChanged{}},
            {QStringLiteral("assessment-removed"), event::AssessmentRemoved{}}};
        // Acknowledgements are told as changes of the recoveries they are of.
        QCOMPARE(size_t(events.size()), std::variant_size_v<Event> - 1);
        std::thread([&] {
            for (const auto &[kind, event] : events)
                fixture.service->events().publish(event);
        }).join();
        for (int i = 0; i < events.size(); ++i) {
            const QJsonObject change = reader.at(i + 2);
            QCOMPARE(change[u"type"].toString(), QStringLiteral("change"));
            QCOMPARE(change[u"kind"].toString(), events[i].first);
            QVERIFY(change[u"seq"].toString().endsWith(u':' + QString::number(i + 1)));
            QVERIFY(change.size() >= 5);
        }
        QCOMPARE(reader.at(2)[u"server"][u"instance"][u"Key"][u"Hostname"].toString(), QStringLiteral("db1"));
        QCOMPARE(reader.at(14)[u"marks"][u"tags"][u"role"].toString(), QStringLiteral("\"backup\""));
        QCOMPARE(reader.at(15)[u"members"][0][u"Port"].toInt(), 3301);
        QVERIFY(reader.at(16)[u"audit"][u"key"].isNull());
        QCOMPARE(reader.at(21)[u"errors"][0].toString(), QStringLiteral("why"));
        QVERIFY(reader.at(21)[u"undone"].toBool() && !reader.at(21)[u"successful"].toBool());
        QCOMPARE(reader.at(11)[u"step"][u"state"].toString(), toString(StepState::Done));
        // A reader that connects later finds the recovery, its plan and its step in the snapshot.
        Reader late(fixture.service->port());
        const QJsonObject snapshot = late.at(1);
        QCOMPARE(snapshot[u"seq"].toString(), reader.at(23)[u"seq"].toString());
        QCOMPARE(snapshot[u"recoveries"][0][u"steps"].toArray().size(), 1);
        QVERIFY(snapshot[u"recoveries"][0][u"plan"].isObject());
    }

    /// A planned switch is a change like others, and its record follows it.
    void tellsTheRecordOfATakeoverByHand()
    {
        ServiceFixture fixture;
        Reader reader(fixture.service->port());
        QCOMPARE(reader.type(1), QStringLiteral("snapshot"));
        Recovery switched = fixture.recovery();
        switched.end = fixture.clock.wall();
        {
            const std::lock_guard lock(fixture.history.mutex);
            fixture.history.recoveries = {switched};
        }
        fixture.service->events().publish(event::ChangeEnded{switched.uid, {}, true, false, {}});
        QCOMPARE(reader.at(2)[u"kind"].toString(), QStringLiteral("plan-ended"));
        QCOMPARE(reader.at(3)[u"kind"].toString(), QStringLiteral("recovery-changed"));
        QCOMPARE(reader.at(3)[u"recovery"][u"UID"].toString(), switched.uid);
        Reader late(fixture.service->port());
        QCOMPARE(late.at(1)[u"recoveries"][0][u"recovery"][u"UID"].toString(), switched.uid);
    }

    void aSummaryHasInFullOnlyTheServersThatNeedALook()
    {
        ServiceFixture fixture;
        const auto healthy = [&](int port, int source) {
            Server server = *makeServer(fixture.clock, port, source);
            server.instance.readOnly = source != 0;
            server.marks.record = SharedRecord(ServerRecord{DurabilityRecord()});
            server.instance.replication.ioThread = server.instance.replication.sqlThread =
                source != 0 ? ThreadState::Running : ThreadState::None;
            return server;
        };
        const std::function<void(Server &)> oddities[] = {
            [](Server &one) { one.instance.readOnly = false; },
            [](Server &one) { one.instance.lagSeconds = 1000; },
            [](Server &one) { one.instance.gtidErrant = QStringLiteral("a:1"); },
            [](Server &one) { one.instance.replication.sqlThread = ThreadState::Stopped; },
            [](Server &one) { one.observation.contact = Contact::Hanging; },
            [](Server &one) { one.marks.inMaintenance = true; }};
        for (const auto &change : oddities) {
            Server odd = healthy(3303, 3301);
            change(odd);
            fixture.fleet.put({std::make_shared<const Server>(healthy(3301, 0)),
                               std::make_shared<const Server>(healthy(3302, 3301)),
                               std::make_shared<const Server>(odd)},
                              QStringLiteral("main"));
            const QJsonObject summary = Reader(fixture.service->port(), QStringLiteral("?summary=1")).at(1);
            QCOMPARE(summary[u"healthy"].toArray().size(), 2);
            QCOMPARE(summary[u"instances"][0][u"instance"][u"Key"][u"Port"].toInt(), 3303);
        }
        QCOMPARE(Reader(fixture.service->port()).at(1)[u"instances"].toArray().size(), 3);
        QCOMPARE(fixture.json("/api/v2/feed/cluster/db1:3301")[u"instances"].toArray().size(), 3);
    }

    void theStepsOfAPlanCanBePolled()
    {
        ServiceFixture fixture;
        Plan plan;
        plan.stages = {Stage{}};
        plan.stages[0].steps = {Step{}};
        const QByteArray path = "/api/v2/plan/" + plan.hash().toLatin1();
        EventSink &events = fixture.service->events();
        StepRecord step;
        step.recoveryUid = QStringLiteral("change:2");
        events.publish(event::ChangeBegun{QStringLiteral("change:1"), plan});
        events.publish(event::ChangeEnded{QStringLiteral("change:1"), plan, true, false, {}});
        events.publish(event::ChangeBegun{step.recoveryUid, plan});
        for (const StepState state : {StepState::Started, StepState::Done}) {
            step.state = state;
            events.publish(event::RecoveryStep{step});
            const QJsonValue runs = fixture.json(path);
            QCOMPARE(runs[0][u"steps"].toArray().size(), 1);
            QCOMPARE(runs[0][u"steps"][0][u"state"].toString(), toString(state));
            QVERIFY(!runs[0][u"ended"].toBool() && runs[1][u"ended"].toBool());
        }
        QCOMPARE(fixture.get("/api/v2/plan/other").body.trimmed(), "[]");
    }

    /// `baton -c` and other nodes cause no events in this process.
    void reportsTheSwitchoverOfAnotherProcess()
    {
        ServiceFixture fixture;
        Reader reader(fixture.service->port());
        QCOMPARE(reader.type(1), QStringLiteral("snapshot"));
        Recovery own = fixture.recovery(), foreign = own;
        own.nodeToken = fixture.node.facts.token;
        foreign.uid = foreign.nodeToken = QStringLiteral("other");
        int position = 1;
        for (const Wall end : {Wall{}, fixture.clock.wall()}) {
            foreign.end = end;
            {
                const std::lock_guard lock(fixture.history.mutex);
                fixture.history.recoveries = {own, foreign};
            }
            const QJsonValue reported = reader.at(++position)[u"recovery"];
            QCOMPARE(reported[u"UID"].toString(), foreign.uid);
            QCOMPARE(reported[u"RecoveryEndTimestamp"].toString().isEmpty(), end == Wall{});
        }
    }

    void resumesWhereAReaderStopped()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.feed.ringEvents = 4; });
        Reader first(fixture.service->port());
        const QString epoch = first.at(0)[u"seq"].toString().section(u':', 0, 0);
        for (int i = 1; i <= 6; ++i)
            fixture.service->events().publish(event::ClusterRemoved{QString::number(i)});
        QVERIFY(first.at(7)[u"seq"].toString().endsWith(QStringLiteral(":6")));
        const auto second = [&](const QString &since) {
            auto reader = std::make_unique<Reader>(fixture.service->port(), QStringLiteral("?since=") + since);
            reader->at(1);
            return reader;
        };
        auto resumed = second(epoch + QStringLiteral(":3"));
        QCOMPARE(resumed->type(1), QStringLiteral("resumed"));
        QCOMPARE(resumed->at(2)[u"cluster"].toString(), QStringLiteral("4"));
        QCOMPARE(resumed->at(4)[u"cluster"].toString(), QStringLiteral("6"));
        auto nothingMissed = second(epoch + QStringLiteral(":6"));
        QCOMPARE(nothingMissed->type(1), QStringLiteral("resumed"));
        fixture.service->events().publish(event::ClusterRemoved{QStringLiteral("7")});
        QCOMPARE(nothingMissed->at(2)[u"cluster"].toString(), QStringLiteral("7"));
        for (const QString &gap : {epoch + QStringLiteral(":1"), epoch + QStringLiteral(":99"), QStringLiteral("1:3"),
                                   QStringLiteral("nonsense"), epoch + QStringLiteral(":x")})
            QCOMPARE(second(gap)->type(1), QStringLiteral("snapshot"));
    }

    /// Readers that come together share one snapshot, and get what changed after it.
    void sharesSnapshots()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.feed.snapshotFor = 1h; });
        Reader first(fixture.service->port());
        QCOMPARE(first.type(1), QStringLiteral("snapshot"));
        fixture.service->events().publish(event::ClusterRemoved{QStringLiteral("1")});
        QCOMPARE(first.at(2)[u"cluster"].toString(), QStringLiteral("1"));
        Reader second(fixture.service->port());
        QVERIFY(second.at(0)[u"seq"].toString().endsWith(QStringLiteral(":1")));
        QVERIFY(second.at(1)[u"seq"].toString().endsWith(QStringLiteral(":0")));
        QCOMPARE(second.at(2)[u"cluster"].toString(), QStringLiteral("1"));
    }

    void dropsSlowReaders()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.feed.maxUnsentBytes = 64 << 10; });
        Reader quick(fixture.service->port());
        QCOMPARE(quick.type(1), QStringLiteral("snapshot"));
        QTcpSocket raw;
        raw.setReadBufferSize(1024);
        raw.connectToHost(QHostAddress(QHostAddress::LocalHost), fixture.service->port());
        raw.write(kHandshake);
        QVERIFY(RawClient::spin([&] { return raw.bytesAvailable() > 0; }));
        const QString text(200'000, u'x');
        for (int i = 0; i < 100; ++i) {
            fixture.service->events().publish(event::ClusterRemoved{text});
            QVERIFY(!quick.at(i + 2).isEmpty());
        }
        raw.setReadBufferSize(0); // drain what was sent: it must end before all 100 changes
        QByteArray got;
        QVERIFY(RawClient::spin(
            [&] {
                got += raw.readAll();
                return raw.state() == QAbstractSocket::UnconnectedState;
            },
            15000));
        QVERIFY(got.size() < 100 * text.size());
        QCOMPARE(quick.socket.state(), QAbstractSocket::ConnectedState);
    }

    void askedAsAPageItNamesTheProtocol()
    {
        ServiceFixture fixture;
        RawClient reader(fixture.service->port());
        const RawAnswer answer = reader.ask("GET /api/v2/feed HTTP/1.1\r\nHost: a\r\n\r\n");
        QCOMPARE(answer.status, 426);
        QCOMPARE(answer.field("upgrade"), QByteArray("websocket"));
        QCOMPARE(answer.field("connection"), QByteArray("upgrade"));
    }

    void saysWhyAReaderIsDropped()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.feed.maxUnsentBytes = -1; });
        RawClient reader(fixture.service->port());
        reader.send(kHandshake);
        QCOMPARE(reader.receive(true).status, 101);
        QVERIFY(RawClient::spin([&] { return reader.rest().contains(kTryAgainLater + "too slow"); }));
        QVERIFY(reader.rest().contains("?since="));
    }

    void limitsReaders()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.feed.maxSessions = 1; });
        Reader first(fixture.service->port());
        QCOMPARE(first.type(1), QStringLiteral("snapshot"));
        RawClient second(fixture.service->port());
        second.send(kHandshake);
        QCOMPARE(second.receive(true).status, 101);
        QVERIFY(RawClient::spin([&] { return second.rest().contains(kTryAgainLater + "too many readers"); }));
        QVERIFY(!second.rest().contains("hello"));
    }

    void dropsReadersThatAreGone()
    {
        ServiceFixture fixture([](HttpOptions &options) {
            options.feed.maxSessions = 1;
            options.feed.pingEvery = 20ms;
            options.feed.pongWithin = 1s; // a busy machine may stand still for some of it
        });
        RawClient silent(fixture.service->port()); // never answers a ping
        silent.send(kHandshake);
        QVERIFY(silent.closed());
        Reader reader(fixture.service->port());
        QCOMPARE(reader.type(1), QStringLiteral("snapshot"));
        QVERIFY(!RawClient::spin([&] { return reader.socket.state() == QAbstractSocket::UnconnectedState; }, 1200));
    }

    void refusesStrangers()
    {
        ServiceFixture fixture([](HttpOptions &options) {
            options.access.method = AccessMethod::Basic;
            options.access.user = options.access.password = QStringLiteral("ann");
        });
        Reader stranger(fixture.service->port());
        QVERIFY(RawClient::spin([&] { return stranger.socket.state() == QAbstractSocket::UnconnectedState; }));
        QVERIFY(stranger.messages.isEmpty());
        Reader otherSite(fixture.service->port(), {}, QStringLiteral("http://evil"));
        QVERIFY(RawClient::spin([&] { return otherSite.socket.state() == QAbstractSocket::UnconnectedState; }));
        QVERIFY(otherSite.messages.isEmpty());
        Reader guest(fixture.service->port(), {}, {}, "ann:ann");
        QCOMPARE(guest.type(0), QStringLiteral("hello"));
    }

    void saysGoodbye()
    {
        ServiceFixture fixture;
        Reader reader(fixture.service->port());
        QCOMPARE(reader.type(1), QStringLiteral("snapshot"));
        fixture.service->stop();
        QVERIFY(RawClient::spin([&] { return reader.socket.closeCode() == QWebSocketProtocol::CloseCodeGoingAway; }));
    }
};

BATON_TEST(TstFeed)
#include "tst_feed.moc"
