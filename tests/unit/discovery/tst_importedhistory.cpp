// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/importedhistory.h"
#include "server/discovery/fleetstate.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstImportedHistory : public QObject
{
    Q_OBJECT

    /// A server is a letter, followed by `<SOURCE`, `R` if it is a read-only master, `D` if it is down, and `L` if it is marked as lost.
    static FleetPtr fleetFrom(const QString &servers)
    {
        FleetState state;
        QHash<InstanceKey, Marks> marks;
        for (const QString &word : servers.split(u' ')) {
            ServerBuilder one(word.left(1), word[0].unicode());
            if (word.contains(u'<'))
                one.below(word.mid(2, 1));
            if (word.contains(u'D'))
                one.fails();
            if (word.contains(u'L'))
                marks[one.server().key()].downtime = Downtime{{}, kLostInRecovery.toString(), {}, Wall(1000h)};
            one.server().instance.readOnly |= word.contains(u'R');
            one.server().observation.lastSeenWall = Wall(word.contains(u'D') ? 1h : 3h);
            state.put(one.server());
        }
        state.setMarks({marks, {}, {}, {}, {}, {}});
        return state.commit().fleet;
    }

    /// What becomes of a. In `recoveries`, `ab` means that b replaced a; the oldest is first. Each had the replica c, and lost x.
    static QString verdict(const char *recoveries, const char *servers)
    {
        QList<Recovery> latestFirst;
        for (const QString &word : QString::fromLatin1(recoveries).split(u' ', Qt::SkipEmptyParts)) {
            Recovery one;
            one.oldMaster = keyOf(word.left(1));
            one.successful = word.size() == 2;
            one.successor = one.successful ? keyOf(word.right(1)) : InstanceKey();
            one.replicas = {keyOf(u"x"_s), keyOf(u"c"_s)};
            one.lostReplicas = {keyOf(u"x"_s)};
            one.end = Wall(2h);
            latestFirst.prepend(one);
        }
        const ImportedHistory history =
            importedHistory(*fleetFrom(QString::fromLatin1(servers)), latestFirst, {keyOf(u"a"_s)});
        if (!history.formerMasters.isEmpty())
            return u"replaced by "_s + history.formerMasters.firstKey().host
                + (history.stillDown.isEmpty() ? u""_s : u", lost"_s);
        return history.mastersAgain.isEmpty() ? u"unchanged"_s : u"master"_s;
    }

private Q_SLOTS:
    void aReplacedMasterHasItsSuccessor()
    {
        for (const char *servers :
             {"aDL b", "a b", "a bR", "a bD c<b", "aR x<a b", "aL c<a b", "aL x<a bD", "a<bL b", "b", "aDL"})
            QVERIFY2(verdict("ab", servers) == u"replaced by b", servers);
        QCOMPARE(verdict("ab", "aD b"), u"replaced by b, lost");
    }

    void laterChangesAreFollowed()
    {
        QCOMPARE(verdict("ab bc", "aDL bDL c"), u"replaced by c");
        QCOMPARE(verdict("ab", "aDL b<c c"), u"replaced by c");
        QCOMPARE(verdict("ab", "aDL x c"), u"replaced by c");
        QCOMPARE(verdict("ab ba ac", "aDL b c"), u"replaced by c");
    }

    void aServerThatHasRejoinedIsNotReplaced() { QCOMPARE(verdict("ab", "a<b b"), u"unchanged"); }

    void aServerThatIsTheMasterAgainIsNotReplaced()
    {
        QCOMPARE(verdict("ab ba", "aR bDL"), u"unchanged");
        QCOMPARE(verdict("ab", "aR b<a"), u"unchanged");
        QCOMPARE(verdict("ab", "a c<a b"), u"unchanged");
        QCOMPARE(verdict("ab", "a bD"), u"unchanged");
        QCOMPARE(verdict("ab", "aL b<a"), u"master");
        QCOMPARE(verdict("ab", "aL bD c<a"), u"master");
    }

    void aFailedRecoveryReplacesNobodyUnlessAReplicaHasLeft()
    {
        QCOMPARE(verdict("a", "aDL c<a x<c"), u"master");
        QCOMPARE(verdict("a", "aDL c<a x"), u"unchanged");
        QCOMPARE(verdict("a", "aDL c<a x<aD"), u"unchanged");
    }

    void withoutASuccessorOnlyAWorkingMasterLosesItsDowntime()
    {
        for (const char *recoveries : {"a", ""}) {
            QCOMPARE(verdict(recoveries, "aL c<a"), u"master");
            for (const char *servers : {"aRL c<a", "aDL c<a", "aL c<aL", "aL"})
                QVERIFY2(verdict(recoveries, servers) == u"unchanged", servers);
        }
    }
};

BATON_TEST(TstImportedHistory)
#include "tst_importedhistory.moc"
