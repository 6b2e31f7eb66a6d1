// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/recoveriesmodel.h"
#include "app/models/topologymodel.h"
#include "tests/support/testmain.h"
#include "tests/unit/app/messages.h"

#include <random>

using namespace baton;
using namespace baton::test;
using namespace baton::ui;

/// The messages of a real service while the master of four real MariaDB servers was killed (tests/data/feed/failover.jsonl).
class TstRecording : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();
    void everyMessageIsUnderstood();
    void theDrawingTellsTheStory();
    void anyPlaceIsGoodForABreak();
    void brokenMessagesBreakNothing();

private:
    QList<QByteArray> m_messages;
};

static const QString kOld = QStringLiteral("127.0.0.1:22001");

void TstRecording::initTestCase()
{
    QFile file(QStringLiteral(BATON_TEST_DATA "/feed/failover.jsonl"));
    QVERIFY(file.open(QIODevice::ReadOnly));
    m_messages = file.readAll().split('\n');
    m_messages.removeAll({});
    QVERIFY(m_messages.size() > 50);
}

void TstRecording::everyMessageIsUnderstood()
{
    FleetState state;
    for (const QByteArray &message : std::as_const(m_messages)) {
        const Applied applied = applyMessage(state, message, kNow);
        QVERIFY2(applied.reading == Reading::Applied || applied.reading == Reading::Greeted,
                 message.left(200).constData());
    }
    QCOMPARE(state.servers.size(), 4);
    QCOMPARE(state.members.size(), 1); // the dead master is shown with its successor
    QCOMPARE(state.members.begin()->size(), 4);
    QVERIFY(state.folded.contains({QStringLiteral("127.0.0.1"), 22001}));
    QCOMPARE(state.recoveries.size(), 1);
    const KnownRecovery &recovery = state.recoveries[0];
    QCOMPARE(recovery.state, RecoveryState::Succeeded);
    QCOMPARE(recovery.failedKey, kOld);
    QCOMPARE(recovery.code, QStringLiteral("DeadMaster"));
    QVERIFY(*recovery.ended > *recovery.started && *recovery.ended < *recovery.started + 5000);
    QCOMPARE(factsOf(state, *state.find(recovery.failedKey)).role, ServerRole::Orphan);
    const ClusterSummary summary = summaryOf(state, state.members.begin().key());
    QCOMPARE(summary.alias, recovery.successorKey); // not the name of the dead master
    QCOMPARE(summary.masterKey, recovery.successorKey);
    QCOMPARE(summary.code, QString());     // the lost one's finding is silenced with it
    QCOMPARE(summary.unreachableCount, 1); // the old master is still dead
    QCOMPARE(summary.problemCount, 1);
    QVERIFY(!recovery.summary.isEmpty());
    QVERIFY(recovery.steps.size() > 5);
    for (const KnownStep &step : recovery.steps)
        QCOMPARE(step.state, step.kind == u"fence" ? QStringLiteral("failed") : QStringLiteral("done"));
}

void TstRecording::theDrawingTellsTheStory()
{
    Store store([] { return kNow; });
    TopologyModel drawing;
    drawing.listenTo(&store);
    drawing.setMoveMs(0);
    QStringList roots;
    bool unreachable = false;
    for (const QByteArray &message : std::as_const(m_messages)) {
        store.take(message);
        store.flush();
        if (store.state().complete && drawing.cluster().isEmpty())
            drawing.setCluster(kOld);
        if (drawing.count() == 0)
            continue;
        QCOMPARE(drawing.count(), 4);
        if (roots.isEmpty() || roots.last() != drawing.rootKey())
            roots << drawing.rootKey();
        unreachable |=
            drawing.value(drawing.indexOf(kOld), "state").toInt() == int(ServerState::Unreachable) && roots.size() == 1;
    }
    QVERIFY(unreachable);
    QCOMPARE(roots.size(), 2); // from the old master to the new one, with nothing in between
    QCOMPARE(drawing.cluster(), drawing.rootKey());
    QVERIFY(drawing.value(drawing.indexOf(kOld), "lostInRecovery").toBool());
    const auto replicas = [&] {
        int count = 0;
        for (int row = 0; row < drawing.count(); ++row)
            count +=
                drawing.value(row, "state").toInt() == int(ServerState::Ok) && drawing.value(row, "depth").toInt() > 0;
        return count;
    };
    QCOMPARE(replicas(), 2);
}

/// A reader that reconnects after any message and gets the missed ones ends up with the same state.
void TstRecording::anyPlaceIsGoodForABreak()
{
    FleetState whole;
    for (const QByteArray &message : std::as_const(m_messages))
        applyMessage(whole, message, kNow);
    for (qsizetype until = 2; until < m_messages.size(); ++until) {
        FleetState state;
        for (qsizetype i = 0; i < until; ++i)
            applyMessage(state, m_messages[i], kNow);
        // The service sends some of it a second time.
        for (qsizetype i = std::max<qsizetype>(2, until - 5); i < m_messages.size(); ++i)
            QVERIFY(applyMessage(state, m_messages[i], kNow).reading != Reading::Gap);
        QCOMPARE(state.sequenceText(), whole.sequenceText());
        QCOMPARE(state.members, whole.members);
        QCOMPARE(state.findings.keys(), whole.findings.keys());
    }
}

/// A message that is cut off anywhere, or has a changed byte, is refused or read, and the console goes on.
void TstRecording::brokenMessagesBreakNothing()
{
    std::minstd_rand chance(3);
    FleetState state;
    applyMessage(state, m_messages[1], kNow);
    int refused = 0;
    for (int round = 0; round < 2000; ++round) {
        QByteArray message = m_messages[qsizetype(chance() % quint64(m_messages.size()))];
        const auto at = qsizetype(chance() % quint64(message.size()));
        if (round % 2 == 0)
            message.truncate(at);
        else
            message[at] = char(chance() % 256);
        refused += applyMessage(state, message, kNow).reading != Reading::Applied;
        // Whatever was accepted, members and servers agree.
        qsizetype members = 0;
        for (const QSet<InstanceKey> &cluster : std::as_const(state.members))
            members += cluster.size();
        QCOMPARE(members, state.servers.size());
    }
    QVERIFY(refused >= 1000);
}

BATON_TEST(TstRecording)
#include "tst_recording.moc"
