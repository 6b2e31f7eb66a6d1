// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/servertlscheck.h"
#include "tests/support/certificates.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Always with TLS, to watched servers.
static Settings mutual()
{
    Settings settings;
    settings.mySqlTopologyUseMutualTls = true;
    settings.mySqlTopologySslCaFile = certificateFile(u"ca.pem"_s);
    settings.mySqlTopologySslCertFile = certificateFile(u"dba.pem"_s);
    settings.mySqlTopologySslPrivateKeyFile = certificateFile(u"dba.key"_s);
    return settings;
}

using Change = std::function<void(Settings &)>;
Q_DECLARE_METATYPE(Change)

class TstServerTlsCheck : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void filesOfServers_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("problem");
        QTest::addColumn<QString>("warning");
        const auto row = [](const char *what, const Change &change, const QString &problem,
                            const QString &warning = {}) { QTest::newRow(what) << change << problem << warning; };
        row("good", [](Settings &) {}, {});
        row("nothing shown, whom the system trusts",
            [](Settings &s) {
                s.mySqlTopologySslCaFile = s.mySqlTopologySslCertFile = s.mySqlTopologySslPrivateKeyFile = QString();
            },
            {});
        row(
            "another's key", [](Settings &s) { s.mySqlTopologySslPrivateKeyFile = certificateFile(u"other.key"_s); },
            u"MySQLTopologySSLPrivateKeyFile: "_s);
        row(
            "no key", [](Settings &s) { s.mySqlTopologySslPrivateKeyFile.clear(); },
            u"MySQLTopologySSLPrivateKeyFile: must name"_s);
        row(
            "expired",
            [](Settings &s) {
                s.mySqlTopologySslCertFile = certificateFile(u"late.pem"_s);
                s.mySqlTopologySslPrivateKeyFile = certificateFile(u"late.key"_s);
            },
            u"MySQLTopologySSLCertFile: "_s);
        row(
            "no authority in it", [](Settings &s) { s.mySqlTopologySslCaFile = certificateFile(u"dba.key"_s); },
            u"MySQLTopologySSLCAFile: "_s);
        row("the same, where nothing is verified",
            [](Settings &s) {
                s.mySqlTopologySslCaFile = certificateFile(u"dba.key"_s);
                s.mySqlTopologySslSkipVerify = true;
            },
            {});
        row(
            "where some servers need it",
            [](Settings &s) {
                s.mySqlTopologyUseMutualTls = false;
                s.mySqlTopologySslCaFile = u"/nowhere.pem"_s;
            },
            {}, u"MySQLTopologySSLCAFile: \"/nowhere.pem\" cannot be read"_s);
        row("where none does",
            [](Settings &s) {
                s.mySqlTopologyUseMutualTls = s.mySqlTopologyUseMixedTls = false;
                s.mySqlTopologySslCaFile = u"/nowhere.pem"_s;
            },
            {});
        row(
            "of the backend",
            [](Settings &s) {
                s.backendDb = u"mysql"_s;
                s.mySqlOrchestratorUseMutualTls = true;
                s.mySqlOrchestratorSslCaFile = u"/nowhere.pem"_s;
            },
            u"MySQLOrchestratorSSLCAFile: \"/nowhere.pem\" cannot be read"_s);
        row("of a backend that is a file",
            [](Settings &s) {
                s.backendDb = u"sqlite"_s;
                s.mySqlOrchestratorUseMutualTls = true;
                s.mySqlOrchestratorSslCaFile = u"/nowhere.pem"_s;
            },
            {});
    }
    void filesOfServers()
    {
        QFETCH(Change, change);
        QFETCH(QString, problem);
        QFETCH(QString, warning);
        Settings settings = mutual();
        change(settings);
        const ListenerCheck check = checkServerTls(settings, QDateTime::currentDateTimeUtc());
        compare(check.problems, problem);
        // The certificates of the tests are good for two days, which is told, too.
        compare(check.warnings.filter(QRegularExpression(u"^(?!.* expires on )"_s)), warning);
    }

private:
    static void compare(const QStringList &found, const QString &part)
    {
        const QString all = found.join(u'\n');
        QVERIFY2(found.size() == int(!part.isEmpty()) && all.contains(part), qPrintable(all));
    }
};

BATON_TEST(TstServerTlsCheck)
#include "tst_servertlscheck.moc"
