// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/readerkeeper.h"
#include "server/store/tables/keyvaluetable.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/background/publishingsite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstReaderKeeper : public QObject
{
    Q_OBJECT

    struct Node {
        PublishingSite &site;
        bool leads = true;
        ReaderKeeper keeper{site.clock, site.backend.db(), site, u"node"_s, {10, true}};

        /// The readers of `main` after so many seconds.
        QString after(int seconds)
        {
            Readers readers;
            for (int second = 0; second < seconds; ++second) {
                site.clock.pass(1s);
                readers = keeper.tick(leads, site.probe(), {{u"main"_s, {u"main"_s, keyOf(u"a"_s)}}});
            }
            return readersText(readers.value(u"main"_s)).remove(u":3306"_s);
        }
    };

private Q_SLOTS:
    void theLeaderLogsAndRecordsEachChangeOnceAndFollowersReadIt()
    {
        PublishingSite site;
        const LogLines log(LogLevel::Info);
        Node leader{site}, follower{site, false};
        QCOMPARE(follower.after(1), QString());
        QCOMPARE(leader.after(3), u"b,c"_s);
        QCOMPARE(follower.after(2), u"b,c"_s);
        site.server('b').instance.lagSeconds = 60;
        QCOMPARE(leader.after(9), u"c"_s);
        QCOMPARE(follower.after(1), u"c"_s);
        QCOMPARE(log.all().filter(u"readers"_s),
                 (QStringList{u"The published readers of main are b:3306,c:3306."_s,
                              u"The published readers of main are c:3306."_s}));
        QCOMPARE(site.submitted, 2);
    }

    void aChangeIsRecordedOnceThereIsAQuorum()
    {
        PublishingSite site;
        Node leader{site}, follower{site, false};
        site.hasQuorum = false;
        QCOMPARE(leader.after(1), u"b,c"_s);
        site.hasQuorum = true;
        leader.after(1);
        QCOMPARE(follower.after(1), u"b,c"_s);
    }

    void aNodeThatLeadsAgainDoesNotRelyOnWhatItSawBefore()
    {
        PublishingSite site;
        Node node{site};
        node.after(1);
        site.server('b').instance.lagSeconds = 60;
        node.after(4);
        node.keeper.noteLeaderChange();
        QCOMPARE(node.after(4), u"b,c"_s);
    }

    void aRecordedReaderThatIsMalformedIsLeftOut()
    {
        PublishingSite site;
        const KeyValue row{kReadersUnder.toString() + u'1', uR"({"name":"main","readers":"b:port,c:3306"})"_s};
        QVERIFY(site.submit(decision::putKeyValues(u"node"_s, site.clock.wall(), {row})).applied());
        QCOMPARE((Node{site, false}.after(1)), u"c"_s);
    }
};

BATON_TEST(TstReaderKeeper)
#include "tst_readerkeeper.moc"
