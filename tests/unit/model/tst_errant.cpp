// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/errant.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

static const QString kRoot = u"aaaaaaaa-0000-0000-0000-000000000000"_s;
static const QString kOwn = u"bbbbbbbb-0000-0000-0000-000000000000"_s;
static const QString kOther = u"cccccccc-0000-0000-0000-000000000000"_s;

class TstErrant : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void tells_data()
    {
        QTest::addColumn<QString>("own");
        QTest::addColumn<QString>("parent");
        QTest::addColumn<bool>("coMaster");
        QTest::addColumn<QString>("errant");
        QTest::newRow("the same") << kRoot + u":1-5"_s << kRoot + u":1-5"_s << false << QString();
        QTest::newRow("asked later than its master") << kRoot + u":1-7"_s << kRoot + u":1-5"_s << false << QString();
        QTest::newRow("its own writes") << kRoot + u":1-5,"_s + kOwn + u":1-2"_s << kRoot + u":1-5"_s << false
                                        << kOwn + u":1-2"_s;
        QTest::newRow("its own, of which the master has one")
            << kRoot + u":1-5,"_s + kOwn + u":1-2"_s << kRoot + u":1-5,"_s + kOwn + u":1"_s << false << kOwn + u":2"_s;
        QTest::newRow("a stranger's") << kRoot + u":1-5,"_s + kOther + u":4"_s << kRoot + u":1-5"_s << false
                                      << kOther + u":4"_s;
        QTest::newRow("a co-master's own are not") << kOwn + u":1-2"_s << kRoot + u":1-5"_s << true << QString();
        QTest::newRow("the parent is not known") << kOwn + u":1-2"_s << QString() << false << QString();
        QTest::newRow("nothing executed") << QString() << kRoot + u":1-5"_s << false << QString();
    }

    void tells()
    {
        QFETCH(QString, own);
        QFETCH(QString, parent);
        QFETCH(bool, coMaster);
        Instance server, above;
        server.serverUuid = kOwn.toUpper();
        server.gtidExecuted = own;
        above.gtidExecuted = parent;
        const auto errant = errantTransactions(server, kRoot + u',' + kOwn, coMaster, above);
        QVERIFY(errant.ok());
        QTEST(errant->toString(), "errant");
    }

    void refusesWhatItCannotRead()
    {
        Instance server, above;
        server.gtidExecuted = u"nonsense"_s;
        above.gtidExecuted = kRoot + u":1"_s;
        QVERIFY(!errantTransactions(server, {}, false, above).ok());
    }
};

BATON_TEST(TstErrant)
#include "tst_errant.moc"
