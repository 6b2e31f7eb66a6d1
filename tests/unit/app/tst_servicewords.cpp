// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/servicewords.h"
#include "tests/support/testmain.h"

#include <QFile>

using namespace baton;
using namespace Qt::StringLiterals;

static ServiceWords wordsOf(const QString &language)
{
    QFile table(u"translations/service.tsv"_s); // the console has it built in
    return {table.open(QIODevice::ReadOnly) ? QString::fromUtf8(table.readAll()) : QString(), language};
}

/// Texts about plans are translated completely, or stay as the service sent them.
class TstServiceWords : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void says_data()
    {
        QTest::addColumn<QString>("english");
        QTest::addColumn<QString>("chinese");
        const auto row = [](const char *english, const char16_t *chinese) {
            QTest::newRow(english) << QString::fromLatin1(english) << QString::fromUtf16(chinese);
        };
        row("It replicates from the new master.", u"改为从新主库复制。");
        row("db2:3306 has no master", u"db2:3306 没有主库");
        row("db2:3306 cannot take over from db1:3306: it is in maintenance",
            u"db2:3306 无法接替 db1:3306：它处于维护锁定");
        row("db2:3306 cannot take over from db1:3306: it lags 40 s, and more than 20 s are too many "
            "(ReasonableMaintenanceReplicationLagSeconds); db3:3306 cannot take over from db1:3306: its replication does "
            "not run",
            u"db2:3306 无法接替 db1:3306：延迟 40 秒，超过上限 20 秒（ReasonableMaintenanceReplicationLagSeconds）；"
            u"db3:3306 无法接替 db1:3306：其复制没有运行");
        row("has read furthest, in data centre \"east 1\", 2 errant transactions of its own",
            u"读取位点最新，位于数据中心“east 1”，有 2 个异常事务");
        row("in downtime, 3 replicas have read further", u"处于维护窗口，有 3 个从库的读取位点领先");
        row("no replica of db1:3306 can take over: db2:3306: it does not respond; db3:3306: it has no binary log",
            u"db1:3306 的从库都无法接替：db2:3306：它没有响应；db3:3306：它没有 binlog");
        row("in the way now: session 12 of app@10.0.0.3:4711: a transaction with 3 changed rows, for 40 s",
            u"当前阻塞来源：app@10.0.0.3:4711 的会话 12：有 3 行更改的事务，已 40 秒");
        // Error messages of database servers are not translated.
        row("db2:3306 does not respond: Can't connect to server (115)",
            u"db2:3306 没有响应：Can't connect to server (115)");
        row("db2:3306 may be up and accept writes that will be missing, because replicas are connected to it: db3:3306, "
            "db4:3306; it is made read-only as soon as it responds",
            u"db2:3306 可能仍在运行并接受会丢失的写入，因为有从库与它相连：db3:3306, db4:3306；它一有响应就会被设为只读");
    }
    void says()
    {
        QFETCH(QString, english);
        QFETCH(QString, chinese);
        QCOMPARE(wordsOf(u"zh_CN"_s).translated(english), chinese);
        QCOMPARE(wordsOf(u"en"_s).translated(english), english);
    }

    void whatIsNotKnownStaysWhole()
    {
        const ServiceWords words = wordsOf(u"zh_TW"_s);
        for (const QString &text : {u"the moon is in the way"_s, u"it does not respond; the moon is in the way"_s,
                                    u"no server here has no master"_s, QString(), u"%1 100%"_s,
                                    u"a:1 has, for it: (b; c, then "_s.repeated(200)})
            QCOMPARE(words.translated(text), text);
    }
};

BATON_TEST(TstServiceWords)
#include "tst_servicewords.moc"
