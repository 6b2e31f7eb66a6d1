// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/checks/listenercheck.h"
#include "server/config/keys/settingstext.h"
#include "tests/support/certificates.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstListenerCheck : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whatMustGoTogether_data()
    {
        QTest::addColumn<QJsonObject>("keys");
        QTest::addColumn<QStringList>("problems"); // beginnings, after FILE:LINE
        QTest::addColumn<QStringList>("warnings");
        const QJsonObject ssl{{u"UseSSL"_s, true},
                              {u"SSLCertFile"_s, certificateFile(u"server.pem"_s)},
                              {u"SSLPrivateKeyFile"_s, certificateFile(u"server.key"_s)}};
        const auto with = [](QJsonObject keys, const QJsonObject &more) {
            for (auto it = more.begin(); it != more.end(); ++it)
                keys.insert(it.key(), it.value());
            return keys;
        };
        const QJsonObject mutual = with(ssl,
                                        {{u"UseMutualTLS"_s, true},
                                         {u"SSLCAFile"_s, certificateFile(u"ca.pem"_s)},
                                         {u"SSLValidOUs"_s, QJsonArray{u"dba"_s}}});
        const auto row = [](const char *name, const QJsonObject &keys, const QStringList &problems,
                            const QStringList &warnings = {}) { QTest::newRow(name) << keys << problems << warnings; };
        row("plain HTTP", {}, {});
        row("files that are not used", {{u"SSLCertFile"_s, u"none"_s}, {u"SSLValidOUs"_s, QJsonArray{}}}, {});
        row("HTTPS", ssl, {});
        row("an authority that is not used", with(ssl, {{u"SSLCAFile"_s, u"none"_s}}), {});
        row("client certificates", mutual, {});
        row("no files", {{u"UseSSL"_s, true}},
            {u"SSLCertFile: must name a file when UseSSL is true"_s,
             u"SSLPrivateKeyFile: must name a file when UseSSL is true"_s});
        row("no authority", with(mutual, {{u"SSLCAFile"_s, QString()}}),
            {u"SSLCAFile: must name a file when UseMutualTLS is true"_s});
        row("nobody may enter", with(mutual, {{u"SSLValidOUs"_s, QJsonArray{}}}), {u"SSLValidOUs: must name"_s});
        row("client certificates without TLS", with(mutual, {{u"UseSSL"_s, false}}), {u"UseMutualTLS: needs UseSSL"_s});
        row("client certificates at a socket file", with(mutual, {{u"ListenSocket"_s, u"/s"_s}}),
            {u"UseMutualTLS: no client shows a certificate at a ListenSocket"_s});
        row("a socket file", with(ssl, {{u"ListenSocket"_s, u"/s"_s}}), {}, {u"UseSSL: has no effect"_s});
        row("unverified clients", with(mutual, {{u"SSLSkipVerify"_s, true}}), {}, {u"SSLSkipVerify: does not hold"_s});
        row("expired", with(ssl, {{u"SSLCertFile"_s, certificateFile(u"expired.pem"_s)}}), {u"SSLCertFile: \"/"_s});
        row("soon", with(ssl, {{u"SSLCertFile"_s, certificateFile(u"soon.pem"_s)}}), {}, {u"SSLCertFile: \"/"_s});
    }
    void whatMustGoTogether()
    {
        QFETCH(QJsonObject, keys);
        QFETCH(QStringList, problems);
        QFETCH(QStringList, warnings);
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"conf.json"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QJsonDocument(keys).toJson());
        file.close();
        const auto settings = loadSettings({file.fileName()}, {});
        QVERIFY2(settings.ok(), "a command on the backend needs no certificates");
        const ListenerCheck check = checkListener(*settings, QDateTime::currentDateTimeUtc());
        compare(check.problems, problems, file.fileName());
        compare(check.warnings, warnings, file.fileName());
        const FileCheck shown = checkFiles({file.fileName()}, {});
        QCOMPARE(shown.good, problems.isEmpty());
        for (const QString &each : check.problems)
            QVERIFY2(shown.text.contains(u"error: %1\n"_s.arg(each)), qPrintable(shown.text));
        for (const QString &each : check.warnings)
            QVERIFY2(shown.text.contains(u"warning: %1\n"_s.arg(each)), qPrintable(shown.text));
    }

    void thePassphraseComesFromTheEnvironment()
    {
        QProcessEnvironment environment;
        environment.insert(u"BATON_SSL_PASSPHRASE"_s, u"open sesame"_s);
        Settings settings = *loadSettings({}, environment);
        QCOMPARE(settings.sslKeyPassphrase, u"open sesame"_s);
        settings.useSsl = true;
        QCOMPARE(listenerFiles(settings)->passphrase, u"open sesame"_s);
    }

private:
    static void compare(const QStringList &found, const QStringList &wanted, const QString &file)
    {
        QVERIFY2(found.size() == wanted.size(), qPrintable(found.join(u'\n')));
        for (qsizetype i = 0; i < found.size(); ++i) {
            QVERIFY2(found[i].startsWith(file), qPrintable(found[i]));
            QVERIFY2(found[i].contains(u": "_s + wanted[i]), qPrintable(found[i]));
        }
    }
};

BATON_TEST(TstListenerCheck)
#include "tst_listenercheck.moc"
