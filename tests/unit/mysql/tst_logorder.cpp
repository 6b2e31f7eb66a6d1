// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/logs/logorder.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstLogOrder : public QObject
{
    Q_OBJECT

    /// `tree`: pairs of a replica and its master. `m` is writable.
    static bool mayMatch(const QString &tree, QChar replica, QChar master, QChar reorders)
    {
        const auto ask = [&](const InstanceKey &key) -> Result<LogOrder> {
            LogOrder one{{}, key.host == reorders ? u"setting"_s : QString()};
            one.server.key = key;
            one.server.readOnly = key.host != u"m";
            for (const QString &pair : tree.split(u' ')) {
                if (pair.startsWith(key.host))
                    one.server.replication.master = {pair.right(1), 3306};
            }
            return one;
        };
        return checkSameOrder(*ask({replica, 3306}), *ask({master, 3306}), ask).ok();
    }

private Q_SLOTS:
    void onlyServersBelowTheCommonAncestorCount_data()
    {
        QTest::addColumn<QString>("tree");
        QTest::addColumn<QString>("counting"); ///< when x is matched below y
        QTest::newRow("siblings") << u"xm ym"_s << u"y"_s;
        QTest::newRow("up") << u"xa ay ym"_s << u"a"_s;
        QTest::newRow("cousins") << u"xa am yb bm"_s << u"aby"_s;
        QTest::newRow("to the passive co-master") << u"xm my ym"_s << u"y"_s;
        QTest::newRow("from the passive co-master") << u"xa am ma ym"_s << u"ay"_s;
    }
    void onlyServersBelowTheCommonAncestorCount()
    {
        QFETCH(QString, tree);
        QString refusing;
        for (const QChar server : u"abmxy"_s) {
            if (!mayMatch(tree, u'x', u'y', server))
                refusing += server;
        }
        QTEST(refusing, "counting");
    }

    void namesTheSettingOfThatVersion()
    {
        const auto setting = [](const QString &version, const QList<ResultSet::Row> &rows) {
            ScriptedSession session;
            session.then({ResultSet({u"Variable_name"_s, u"Value"_s}, rows)});
            return reorderingSetting(session, ServerVersion::parse(version)).value();
        };
        const ResultSet::Row four{u"slave_parallel_workers"_s, u"4"_s}, off{u"slave_preserve_commit_order"_s, u"OFF"_s};
        QCOMPARE(setting(u"5.6.24"_s, {four}), u"slave_parallel_workers=4"_s);
        QCOMPARE(setting(u"5.7.20"_s, {four, off}), u"slave_preserve_commit_order=OFF"_s);
        QCOMPARE(setting(u"5.7.20"_s, {four, {off.first(), u"ON"_s}}), QString());
        QCOMPARE(setting(u"5.7.20"_s, {{four.first(), u"1"_s}, off}), QString());
    }
};

BATON_TEST(TstLogOrder)
#include "tst_logorder.moc"
