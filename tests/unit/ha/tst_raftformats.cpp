// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftentries.h"
#include "server/ha/raftfolder.h"
#include "server/ha/raftgreeting.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <QRandomGenerator>

using namespace baton;
using namespace Qt::StringLiterals;

/// What a raft node writes to its disk and sends to the others.
class TstRaftFormats : public QObject
{
    Q_OBJECT

    static void writeFile(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

private Q_SLOTS:
    void anEntryStandsInTheLogAsItAlwaysDid()
    {
        QCOMPARE(packEntry({258, "abc"}).toHex(), "020100000000000003000000000000006162630000000000"_ba);
    }

    void snapshotsComeBackWholeOrNotAtAll()
    {
        QRandomGenerator random(20261225);
        for (int round = 0; round < 500; ++round) {
            QList<IndexedEntry> entries;
            for (int count = random.bounded(1, 5); count > 0; --count)
                entries.append({random.generate64(), QByteArray(random.bounded(40), char(random.bounded(256)))});
            QByteArray packed = packSnapshot(entries);
            QVERIFY(packed.size() % 8 == 0 && unpackSnapshot(packed) == entries);
            QVERIFY(!unpackSnapshot(packed.chopped(random.bounded(1, 16))));
            packed[random.bounded(9, 16)] = char(0xff); // a size beyond the end
            QVERIFY(!unpackSnapshot(packed));
        }
    }

    void aGreetingKeepsIdsOfAllBits()
    {
        Greeting greeting;
        greeting.id = greeting.streamTo = ~quint64(0);
        greeting.group = greeting.id - 2;
        greeting.heard = {1, greeting.id};
        greeting.members = {u"a:1"_s, u"[::1]:2"_s};
        greeting.refusal = u"two\nlines"_s;
        const QByteArray line = lineOf(greeting);
        QCOMPARE(line.count('\n'), 1);
        const Result<Greeting> read = greetingFrom(line);
        VERIFY_OK(read);
        QVERIFY(read->id == greeting.id && read->group == greeting.group && read->heard == greeting.heard);
        QCOMPARE(lineOf(*read), line);
    }

    void otherProgramsAndNewerProtocolsAreToldApart()
    {
        for (const QByteArray &line : {""_ba, "HTTP/1.1 400 Bad Request\r\n"_ba, "{\"batonRaft\":1}"_ba})
            QVERIFY(greetingFrom(line).error().message.contains(u"no raft port of Baton"));
        QVERIFY(greetingFrom("{\"batonRaft\":2,\"id\":\"1\"}").error().message.contains(u"newer Baton"));
    }

    void anIdLastsExactlyAsLongAsTheLog()
    {
        const QTemporaryDir dataDir;
        writeFile(dataDir.filePath(u"raft_store.db"_s), "orchestrator's");
        const auto identity = [&dataDir] {
            const auto folder = RaftFolder::open(dataDir.path());
            return folder.ok() ? std::pair((*folder)->id(), (*folder)->group()) : std::pair<quint64, quint64>();
        };
        auto first = RaftFolder::open(dataDir.path()).value();
        const quint64 id = first->id();
        const QString metadata = first->path() + u"/metadata1"_s;
        writeFile(metadata, "term and vote");
        VERIFY_OK(first->join(7, {}));
        QVERIFY2(identity().first == 0, "it is locked");
        first.reset();
        QVERIFY(identity() == std::pair(id, quint64(7)));
        QVERIFY(QFile::remove(metadata));
        const auto [later, group] = identity();
        QVERIFY(later != 0 && later != id && group == 0);
        QVERIFY(QFile::exists(dataDir.filePath(u"raft_store.db"_s)));
    }

    void aFolderOfANewerBatonOrWithADamagedIdentityIsKept()
    {
        const QTemporaryDir dataDir;
        const QString path = RaftFolder::open(dataDir.path()).value()->path();
        writeFile(path + u"/metadata2"_s, "term and vote");
        writeFile(path + u"/identity.json"_s, R"({"format": 2, "id": "1", "group": "1"})");
        QVERIFY(RaftFolder::open(dataDir.path()).error().message.contains(u"newer Baton"));
        writeFile(path + u"/identity.json"_s, "{");
        QVERIFY(RaftFolder::open(dataDir.path()).error().message.contains(u"is damaged"));
        QVERIFY(QFile::exists(path + u"/metadata2"_s));
    }
};

BATON_TEST(TstRaftFormats)
#include "tst_raftformats.moc"
