// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/settingstext.h"
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

using namespace baton;
using namespace baton::test;

/// Messages end up in logs and tickets, so none may contain a password, wherever in the file it stands.
class TstSecrets : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void noMessageHoldsAPassword_data();
    void noMessageHoldsAPassword();
    void anAddressIsToldWithoutItsAccount();
    void aKeyThatLostItsQuoteIsNamed();
};

static QString said(const QByteArray &entry)
{
    const Files files;
    const QString file =
        files.write("conf.json", "{\"BackendDB\": \"sqlite\", \"SQLite3DataFile\": \"x.sqlite3\",\n" + entry + "}");
    return checkFiles({file}, files.environment).text;
}

void TstSecrets::noMessageHoldsAPassword_data()
{
    QTest::addColumn<QByteArray>("entry");
    for (const char *entry :
         {// A quote that is missing, or one too many
          "\"MySQLTopologyPassword: hunter2secret\",", "\"MySQLTopologyPassword: hunter2secret\": null",
          "\"MySQLTopologyUser\": \"orc\", \"hunter2secret\",", "\"MySQLTopologyPassword: \"hunter2secret\",",
          "\"MySQLTopologyUser\": \"orc\", \"hunter2secret\" \"x\"", "\"MySQLTopologyPassword\": hunter2secret",
          "\"Password\": \"a\\hunter2\"", "\"db\": {\"password: hunter2secret\": 1}", "\"pw\": 1-hunter2",
          // Where an address belongs
          "\"DiscoverySeeds\": [\"mysql://root:hunter2secret@db4:3306\"]",
          "\"DiscoverySeeds\": [\"root:hunter2,x@db4\"]", "\"DiscoverySeeds\": [\"root:hunter2,x@db4:\"]",
          "\"HTTPAdvertise\": \"http://a:hunter2secret@b/\"", "\"GraphiteAddr\": \"a:hunter2secret@b:c\"",
          "\"RaftNodes\": [\"a:hunter2secret@b\"]", "\"ConsulScheme\": \"http://a:hunter2secret@b\"",
          "\"ListenAddress\": \"http://a:hunter2secret@b\"", "\"BackendDB\": \"mysql://a:hunter2secret@b\"",
          "\"Debug\": \"mysql://somebody-with-a-long-name:hunter2secret@b\"",
          "\"db\": {\"host\": \"a:hunter2secret@b\"}, \"MySQLOrchestratorHost\": \"c\"",
          "\"BackendDB\": \"mysql\", \"MySQLOrchestratorDatabase\": \"o\", "
          "\"MySQLOrchestratorHost\": \"orc:hunter2secret@tcp(db:3306)/orchestrator\"",
          "\"AuthenticationMethod\": \"basic:admin:hunter2secret\""})
        QTest::newRow(entry) << QByteArray(entry);
}

void TstSecrets::noMessageHoldsAPassword()
{
    QFETCH(QByteArray, entry);
    const QString text = said(entry);
    QVERIFY(!text.isEmpty());
    QVERIFY2(!text.contains(u"hunter") && !text.contains(u"'h"), qPrintable(text));
}

void TstSecrets::anAddressIsToldWithoutItsAccount()
{
    const QString text = said("\"DiscoverySeeds\": [\"mysql://root:hunter2secret@db4:3306\"]");
    QVERIFY2(text.contains(u"conf.json:2: DiscoverySeeds: expected host or host:port, found \"***@db4:3306\""),
             qPrintable(text));
}

void TstSecrets::aKeyThatLostItsQuoteIsNamed()
{
    const QString text = said("\"MySQLTopologyPassword: hunter2secret\": null");
    QVERIFY2(text.contains(u"conf.json:2: not a known key; it is ignored. Did you mean MySQLTopologyPassword?"),
             qPrintable(text));
}

BATON_TEST(TstSecrets)
#include "tst_secrets.moc"
