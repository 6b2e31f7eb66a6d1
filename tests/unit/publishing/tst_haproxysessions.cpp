// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxysessions.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstHaProxySessions : public QObject
{
    Q_OBJECT

    /// One session as HAProxy 2.6 prints it, without the lines that Baton does not read.
    static QString dump(const QString &id, const QString &backend, const QString &server, const QString &age)
    {
        return u"%1: [28/Dec/2026:05:00:00.000001] id=7 proto=tcpv4 source=10.0.0.9:5000\n"
               "  frontend=shop (id=2 mode=tcp), listener=? (id=1) addr=10.0.0.5:3306\n"
               "  backend=%2\n  server=%3\n  task=0x55d1 (state=0x00 nice=0 calls=3 rate=0 exp=59m tmask=0x1 age=%4)\n\n"_s
                   .arg(id, backend, server, age);
    }

private Q_SLOTS:
    void onlyTheSessionsOfThatServerAreRead()
    {
        const QString shop = u"shop (id=2 mode=tcp) addr=10.0.0.5:41000"_s;
        const QList<HaProxySession> found = haProxySessionsIn(
            dump(u"0xa1"_s, shop, u"master (id=1) addr=10.0.0.1:3306"_s, u"1m3s"_s)
                + dump(u"0xa2"_s, u"shop2 (id=3 mode=tcp)"_s, u"master (id=1) addr=10.0.0.1:3306"_s, u"5s"_s)
                + dump(u"0xa3"_s, shop, u"master (id=1) addr=fd00::7:3307"_s, u"1s"_s)
                + dump(u"0xa4"_s, u"shop (id=2 mode=tcp)"_s, u"master (id=1)"_s, u"0s"_s)
                + dump(u"0xa5"_s, u"<NONE> (id=-1 mode=-)"_s, u"<NONE> (id=-1)"_s, u"0s"_s),
            u"shop/master"_s);
        QCOMPARE(found.size(), 3);
        QCOMPARE(found[0].id, u"0xa1"_s);
        QCOMPARE(found[0].session.client, u"10.0.0.9:5000"_s);
        QCOMPARE(found[0].session.origin.toString(), u"10.0.0.5:41000"_s);
        QVERIFY(found[0].session.isLongLived && !found[1].session.isLongLived);
        QVERIFY((found[1].server == InstanceKey{u"fd00::7"_s, 3307}));
        QCOMPARE(found[2].server.port, 0);
    }

    void anErrorTextHasNoSessions() { QVERIFY(haProxySessionsIn(u"Permission denied"_s, u"shop/master"_s).isEmpty()); }
};

BATON_TEST(TstHaProxySessions)
#include "tst_haproxysessions.moc"
