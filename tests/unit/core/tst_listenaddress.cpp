// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/listenaddress.h"
#include "tests/support/testmain.h"

#include <QFile>

using namespace baton;

class TstListenAddress : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void isReadAsPeopleWriteIt_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("address"); // empty: refused
        QTest::addColumn<int>("port");
        const auto row = [](const char *text, const char *address, int port) {
            QTest::newRow(text) << QString::fromLatin1(text) << QString::fromLatin1(address) << port;
        };
        row("127.0.0.1:3000", "127.0.0.1", 3000);
        row("localhost:0", "127.0.0.1", 0);
        row("[::1]:3000", "::1", 3000);
        row(" 10.0.0.1:80 ", "10.0.0.1", 80);
        row(":3000", "any", 3000);
        row("*:3000", "any", 3000);
        if (QFile::exists(QStringLiteral("/etc/services"))) // not on every small machine
            row("127.0.0.1:ssh", "127.0.0.1", 22);
        row("3000", "", 0);
        row("", "", 0);
        row(":", "", 0);
        row(":no-such-service", "", 0);
        row(":70000", "", 0);
        row("::1:3000", "", 0);
        row("[::1:3000", "", 0);
    }
    void isReadAsPeopleWriteIt()
    {
        QFETCH(QString, text);
        QFETCH(QString, address);
        const auto place = ListenAddress::parse(text);
        QCOMPARE(place.ok(), !address.isEmpty());
        if (!place) {
            QVERIFY(place.error().message.contains(QStringLiteral("127.0.0.1:3000"))); // tells how to write it
            return;
        }
        const Result<QHostAddress> found = place->address();
        QVERIFY2(found.ok(), qPrintable(found.ok() ? QString() : QString(found.error().message)));
        QCOMPARE(*found == QHostAddress(QHostAddress::Any) ? QStringLiteral("any") : found->toString(), address);
        QTEST(int(place->port), "port");
    }
};

BATON_TEST(TstListenAddress)
#include "tst_listenaddress.moc"
