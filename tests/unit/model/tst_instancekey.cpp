// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/instancekey.h"
#include "tests/support/testmain.h"

#include <QHash>

using namespace baton;

class TstInstanceKey : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whatIsPrintedIsReadBack()
    {
        for (const char *host : {"db1", "10.0.0.1", "::1", "2001:db8::5", "1:2:3:4:5:6:7:8"}) {
            const InstanceKey key{QString::fromLatin1(host), 3307};
            QVERIFY2(InstanceKey::fromString(key.toString()).valueOr({}) == key, host);
        }
        for (const char *text : {"", "db1", "3306", ":3306", "db1:"})
            QVERIFY2(!InstanceKey::fromString(QString::fromLatin1(text)).ok(), text);
    }
    void good_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("host");
        QTest::addColumn<int>("port");
        const auto row = [](const char *text, const char *host, int port) {
            QTest::newRow(text) << QString::fromLatin1(text) << QString::fromLatin1(host) << port;
        };
        row("db1", "db1", 3306);
        row("db1:3307", "db1", 3307);
        row("  db1.example.com:3307\n", "db1.example.com", 3307);
        row("10.0.0.1:1", "10.0.0.1", 1);
        row("db1:65535", "db1", 65535);
        row("[2001:db8::1]:3307", "2001:db8::1", 3307);
        row("[2001:db8::1]", "2001:db8::1", 3306);
        row("2001:db8::1", "2001:db8::1", 3306);
        row("::1", "::1", 3306);
        row("fe80::1%eth0", "fe80::1%eth0", 3306);
        row("1:2:3:4:5:6:7:8:3307", "1:2:3:4:5:6:7:8", 3307);
        row("//db1:3306", "//db1", 3306);
        row("_", "_", 3306);
    }

    void good()
    {
        QFETCH(QString, text);
        const auto key = InstanceKey::parse(text);
        QVERIFY2(key.ok(), key.ok() ? "" : qPrintable(key.error().message));
        QTEST(key->host, "host");
        QTEST(key->port, "port");
    }

    void bad_data()
    {
        QTest::addColumn<QString>("text");
        for (const char *text :
             {"", "   ", ":3306", "db1:", "db1:0", "db1:65536", "db1:-1", "db1:+5", "db1:abc", "db 1:3306", "db1 :3306",
              "db1,db2", "a:b:3306", "[db1]:3306", "[::1", "[::1]3306", "[::1]:x", "[]:3306", "22001"})
            QTest::newRow(text[0] ? text : "empty") << QString::fromLatin1(text);
    }

    void bad()
    {
        QFETCH(QString, text);
        const auto key = InstanceKey::parse(text);
        QVERIFY(!key.ok());
        QCOMPARE(key.error().code, ErrorCode::InvalidArgument);
        QVERIFY(key.error().message.contains(u'"' + text + u'"'));
    }

    void controlCharactersAreRefused()
    {
        QVERIFY(!InstanceKey::parse(QStringLiteral("::1") + QChar(0)).ok());
        QVERIFY(!InstanceKey::parse(QStringLiteral("db\x01")).ok());
    }

    void theDefaultPortIsTheCallers()
    {
        QCOMPARE(InstanceKey::parse(QStringLiteral("db1"), 4000).value().port, 4000);
        QVERIFY(!InstanceKey::parse(QStringLiteral("db1"), 0).ok());
    }

    void validity()
    {
        QVERIFY((InstanceKey{QStringLiteral("db1"), 3306}).isValid());
        QVERIFY(!InstanceKey{}.isValid());
        QVERIFY(!(InstanceKey{QStringLiteral("_"), 3306}).isValid());
        QVERIFY(!(InstanceKey{QStringLiteral("//db1"), 3306}).isValid());
        QVERIFY((InstanceKey{QStringLiteral("//db1"), 3306}).isDetached());
        QVERIFY(!(InstanceKey{QStringLiteral("db1"), 0}).isValid());
    }

    void orderIsHostThenPortAsANumber()
    {
        const InstanceKey a{QStringLiteral("db1"), 999};
        const InstanceKey b{QStringLiteral("db1"), 3306};
        const InstanceKey c{QStringLiteral("db2"), 1};
        QVERIFY(a < b && b < c && a < c && !(b < a));
        QVERIFY(a == a && a != b);
        QCOMPARE(a.toString(), QStringLiteral("db1:999"));
    }

    void equalKeysHashAlike()
    {
        QHash<InstanceKey, int> hash;
        hash.insert({QStringLiteral("db1"), 3306}, 1);
        hash.insert({QStringLiteral("db1"), 3307}, 2);
        QCOMPARE(hash.value({QStringLiteral("db1"), 3306}), 1);
        QCOMPARE(hash.value({QStringLiteral("db1"), 3307}), 2);
        QCOMPARE(qHash(InstanceKey{QStringLiteral("db1"), 3306}, 7),
                 qHash(InstanceKey{QStringLiteral("db1"), 3306}, 7));
    }
};

BATON_TEST(TstInstanceKey)
#include "tst_instancekey.moc"
