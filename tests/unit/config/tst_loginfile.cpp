// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/keys/settingstext.h"
#include "server/config/loginfile.h"
#include "tests/support/testmain.h"

#include <QTemporaryDir>

using namespace baton;
using namespace Qt::StringLiterals;

/// All hashes are of the password `right`.
class TstLoginFile : public QObject
{
    Q_OBJECT

    static constexpr auto kBcrypt = "$2y$04$L6JYIHvc3oGd0Et/C.Ouee1t6elClUlQNVUB/sDtBLQQNH7NZz1IO";

    static void write(const QString &path, const QByteArray &bytes)
    {
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) == bytes.size());
    }

private Q_SLOTS:
    void strongHashesAreChecked()
    {
        for (
            const QByteArray &hash : QByteArrayList{
                kBcrypt, "$y$j75$abcdefgh$6pN.nhTFpsxYP2o9CigtXCpngd/Tp5zoKzyj/L0r3U1",
                "$5$lSUd3iXHdUBLFgB0$02MRu9Qnw9zsHhC3Wty6bmpaO6CZ74jUndp8rU1lPj0",
                "$6$m5YAbwXmbM99hlMA$xSbq.nbJIeg1j1f9XXWyaPo7Y2eVd3OWa4qJXFlNBYVlQfO6lcgy6Wq8qwwWVM/zXNOL/o8xOQDIKeRQ2R.Fg1"}) {
            const LoginFile file = LoginFile::parse("anna:" + hash, u"f"_s);
            QCOMPARE(file.problems, QStringList());
            QCOMPARE(file.hashes.value(u"anna"_s), hash);
            QVERIFY(matchesHash("right", hash));
            for (const QByteArray &wrong : {"Right"_ba, ""_ba, "right\0more"_ba, QByteArray(5000, 'x'), hash})
                QVERIFY(!matchesHash(wrong, hash));
        }
    }

    void anyOtherHashIsRefusedWithTheRemedy()
    {
        for (const QByteArray &hash : QByteArrayList{
                 "$apr1$i/t9T/YC$VynP.alFsu7ETXBXXHV74.", "J5mwOgmu9O1Bg", "right", "",
                 "{SHA}0nofEXcSAJSXFLGvmfBIpBb11vQ=", QByteArray(kBcrypt).chopped(1), '!' + QByteArray(kBcrypt)}) {
            const LoginFile file = LoginFile::parse("bob:"_ba + kBcrypt + "\nanna:" + hash, u"f"_s);
            QCOMPARE(file.hashes.keys(), QStringList{u"bob"_s});
            QCOMPARE(
                file.problems,
                QStringList{u"f:2: anna cannot log in, because the hash is not a complete one of bcrypt, yescrypt or "
                            "SHA-crypt. Set the password again with: htpasswd -B f anna"_s});
        }
    }

    void isReadAsEditorsSaveIt()
    {
        const LoginFile file = LoginFile::parse("\xEF\xBB\xBFzoë:"_ba + kBcrypt + "\r\n\r\n  #eve:" + kBcrypt
                                                    + "\r\n bob:" + kBcrypt + ":on call \r\n",
                                                u"f"_s);
        QCOMPARE(file.problems, QStringList());
        QCOMPARE(file.hashes, (QHash<QString, QByteArray>{{u"zoë"_s, kBcrypt}, {u"bob"_s, kBcrypt}}));
    }

    void anUnclearLineGivesNoLoginAndIsNotShown()
    {
        const QByteArray anna = "anna:"_ba + kBcrypt + '\n';
        const LoginFile file = LoginFile::parse(anna.repeated(3) + "s3cret\n:" + kBcrypt, u"f"_s);
        QVERIFY(file.hashes.isEmpty());
        QCOMPARE(file.problems.size(), 4);
        QVERIFY(file.problems.first().startsWith(u"f:2: anna has more than one line"));
        QVERIFY(!file.problems.join(u' ').contains(QRegularExpression(u"s3cret|\\$2y"_s)));
    }

    void configCheckReportsBadLines()
    {
        const QTemporaryDir folder;
        const QString logins = folder.filePath(u"logins"_s), config = folder.filePath(u"config"_s);
        const auto check = [&](const QString &method) {
            write(
                config,
                uR"({"SQLite3DataFile": ":memory:", "BackendDB": "sqlite", "AuthenticationMethod": "%1", "HTTPAuthFile": "%2"})"_s
                    .arg(method, logins)
                    .toUtf8());
            return checkFiles({config}, {});
        };
        QVERIFY(check(u"basic"_s).text.contains(u"error: %1:1: HTTPAuthFile: %2 cannot be read"_s.arg(config, logins)));
        write(logins, "anna:right");
        QVERIFY(!check(u"basic"_s).good && check(u"basic"_s).text.contains(u"htpasswd -B"));
        QVERIFY2(loadSettings({config}, {}).ok(), "a bad login must not keep the service from starting");
        write(logins, "anna:"_ba + kBcrypt);
        QVERIFY2(check(u"basic"_s).good && !check(u"basic"_s).text.contains(u"warning"),
                 qPrintable(check(u"basic"_s).text));
        for (const QString &method : {QString(), u"multi"_s, u"proxy"_s}) {
            QVERIFY(check(method).text.contains(uR"(HTTPAuthFile: needs "AuthenticationMethod": "basic")"));
            QVERIFY(!loadSettings({config}, {}).ok());
        }
    }
};

BATON_TEST(TstLoginFile)
#include "tst_loginfile.moc"
