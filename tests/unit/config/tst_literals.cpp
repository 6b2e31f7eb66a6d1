// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

using namespace baton;
using namespace baton::test;

/// A configuration file does not expand what a shell would; a value that looks like that gets a warning.
class TstLiterals : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void areWarnedOf_data();
    void areWarnedOf();
    void plainValuesAreNot();
    void aMissingFileIsExplained_data();
    void aMissingFileIsExplained();
};

void TstLiterals::areWarnedOf_data()
{
    QTest::addColumn<QByteArray>("entry");
    QTest::addColumn<QString>("warning");
    const auto row = [](const char *entry, const char *warning) {
        QTest::newRow(entry) << QByteArray(entry) << QString::fromUtf8(warning);
    };
    row("\"SQLite3DataFile\": \"~/orc.db\"",
        "SQLite3DataFile: \"~/orc.db\" is taken literally; ~ is not expanded here, write the whole path");
    row("\"SQLite3DataFile\": \"/data/${HOST}/orc.db\"",
        "\"/data/${HOST}/orc.db\" is taken literally; variables are not expanded here, write the whole path");
    row("\"HTTPAuthPassword\": \"a${ORC_PW}\"",
        "HTTPAuthPassword: ${…} is not expanded here, but taken as the secret itself; write that instead");
    row("\"mysqlTopologyCredentials\": [{\"host\": \"db1\", \"user\": \"a\", \"password\": \"${ORC_PW}\"}]",
        "mysqlTopologyCredentials: db1: ${…} is not expanded here, but taken as the secret itself; write that instead");
}

void TstLiterals::areWarnedOf()
{
    QFETCH(QByteArray, entry);
    QFETCH(QString, warning);
    const Settings s = Files().good("{" + entry + "}");
    QCOMPARE(s.warnings.size(), 1);
    QVERIFY2(s.warnings.first().endsWith(warning), qPrintable(s.warnings.first()));
}

void TstLiterals::plainValuesAreNot()
{
    Files files;
    files.environment.insert(QStringLiteral("ORC_PW"), QStringLiteral("a${b}"));
    const Settings s = files.good("{\"SQLite3DataFile\": \"/data/a~b.db\", \"MySQLTopologyPassword\": \"${ORC_PW}\", "
                                  "\"HTTPAuthPassword\": \"a$b\", \"WebMessage\": \"~${a}\"}");
    QCOMPARE(s.warnings, QStringList());
}

void TstLiterals::aMissingFileIsExplained_data()
{
    QTest::addColumn<QByteArray>("entry");
    QTest::newRow("credentials") << QByteArray("\"MySQLTopologyCredentialsConfigFile\": \"~/.my.cnf\"");
    QTest::newRow("certificate") << QByteArray(
        "\"MySQLTopologyUseMutualTLS\": true, \"MySQLTopologySSLCertFile\": \"~/a.pem\"");
}

void TstLiterals::aMissingFileIsExplained()
{
    QFETCH(QByteArray, entry);
    const auto settings = Files().load("{" + entry + "}");
    QVERIFY(!settings.ok());
    QVERIFY2(settings.error().message.endsWith(u"; ~ is not expanded here, write the whole path"),
             qPrintable(settings.error().message));
}

BATON_TEST(TstLiterals)
#include "tst_literals.moc"
