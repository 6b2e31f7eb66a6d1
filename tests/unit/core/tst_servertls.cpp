// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/tlsexplainer.h"
#include "server/core/tlsrequirements.h"
#include "tests/support/certificates.h"
#include "tests/support/testmain.h"

#include <openssl/x509_vfy.h>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

Q_DECLARE_METATYPE(baton::TlsProbe)

static x509_st *handleOf(const QSslCertificate &certificate)
{
    return static_cast<x509_st *>(certificate.handle()); // OpenSSL is what Qt uses on Linux
}

static QSslCertificate certificateIn(const QString &file)
{
    return QSslCertificate::fromPath(certificateFile(file)).value(0);
}

/// A look at a server all is well with.
static TlsProbe goodLook()
{
    TlsProbe look;
    look.end = TlsProbe::End::Shown;
    look.protocol = u"TLSv1.3"_s;
    look.subject = u"db1"_s;
    look.issuer = u"some authority"_s;
    look.names = {u"db1.example"_s, u"10.0.0.1"_s};
    look.from = QDateTime(QDate(2026, 1, 1), QTime(0, 0), Qt::UTC);
    look.until = QDateTime(QDate(2027, 1, 1), QTime(0, 0), Qt::UTC);
    look.isForHost = true;
    return look;
}

static TlsProbe untrusted(int code)
{
    TlsProbe look = goodLook();
    look.chainFaultCode = code;
    look.chainFault = u"the library's words"_s;
    return look;
}

static ServerTls topology()
{
    ServerTls tls;
    tls.keys = u"MySQLTopology"_s;
    tls.certificate = u"baton.pem"_s;
    return tls;
}

class TstServerTls : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void filesAreLookedAtFirst_data()
    {
        QTest::addColumn<QString>("authorities");
        QTest::addColumn<QString>("certificate");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("passphrase");
        QTest::addColumn<QString>("problem");
        const QString ca = u"ca.pem"_s, cert = u"server.pem"_s, key = u"server.key"_s, locked = u"server-locked.key"_s;
        QTest::newRow("nothing named") << QString() << QString() << QString() << QString() << QString();
        QTest::newRow("all there") << ca << cert << key << QString() << QString();
        QTest::newRow("no such authority") << u"no.pem"_s << cert << key << QString() << u"MySQLTopologySSLCAFile: "_s;
        QTest::newRow("no such certificate") << ca << u"no.pem"_s << key << QString() << u"TopologySSLCertFile: "_s;
        QTest::newRow("no such key") << ca << cert << u"no.key"_s << QString() << u"SSLPrivateKeyFile: "_s;
        QTest::newRow("no key") << ca << cert << QString() << QString()
                                << u"SSLPrivateKeyFile: must name a file when "_s;
        QTest::newRow("no certificate") << ca << QString() << key << QString()
                                        << u"SSLCertFile: must name a file when "_s;
        QTest::newRow("encrypted") << ca << cert << locked << QString() << u"variable BATON_SSL_PASSPHRASE"_s;
        QTest::newRow("with its passphrase") << ca << cert << locked << u"open sesame"_s << QString();
    }
    void filesAreLookedAtFirst()
    {
        QFETCH(QString, authorities);
        QFETCH(QString, certificate);
        QFETCH(QString, key);
        QFETCH(QString, passphrase);
        QFETCH(QString, problem);
        const Status status = checkFiles({u"MySQLTopology"_s, certificateFile(authorities),
                                          certificateFile(certificate), certificateFile(key), passphrase, true});
        QCOMPARE(status.ok(), problem.isEmpty());
        if (!status.ok())
            QVERIFY2(status.error().message.contains(problem), qPrintable(status.error().message));
    }

    /// With an empty file name Qt looks for certificates in every file of the machine, which takes minutes.
    void withoutACertificateNothingIsRead() { QVERIFY(checkValidity(ServerTls{}).ok()); }

    void hostsAndCertificates_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QString>("host");
        QTest::addColumn<bool>("fits");
        const auto row = [](const char *what, const QString &file, const QString &host, bool fits) {
            QTest::newRow(what) << file << host << fits;
        };
        const QString names = u"names.pem"_s, common = u"common.pem"_s;
        row("its name", names, u"db1.example"_s, true);
        row("in capitals", names, u"DB1.Example"_s, true);
        row("another name", names, u"db2.example"_s, false);
        row("below its name", names, u"a.db1.example"_s, false);
        row("a label for *", names, u"n7.pool.example"_s, true);
        row("two labels for *", names, u"a.n7.pool.example"_s, false);
        row("no label for *", names, u"pool.example"_s, false);
        row("an address", names, u"10.1.2.3"_s, true);
        row("another address", names, u"10.1.2.4"_s, false);
        row("an address of version 6", names, u"fd00::7"_s, true);
        row("the same, written out", names, u"fd00:0:0:0:0:0:0:7"_s, true);
        row("another one", names, u"fd00::8"_s, false);
        row("the common name, though there are others", names, u"names.example"_s, false);
        row("the common name, where there is no other", common, u"common.example"_s, true);
        row("not the common name", common, u"db1.example"_s, false);
        row("an address where there is none", common, u"10.1.2.3"_s, false);
    }
    void hostsAndCertificates()
    {
        QFETCH(QString, file);
        QFETCH(QString, host);
        QTEST(isCertificateFor(handleOf(certificateIn(file)), host), "fits");
    }

    void tellsTheNames()
    {
        const QSslCertificate names = certificateIn(u"names.pem"_s), common = certificateIn(u"common.pem"_s);
        QCOMPARE(namesIn(handleOf(names)),
                 QStringList({u"db1.example"_s, u"*.pool.example"_s, u"10.1.2.3"_s, u"fd00::7"_s}));
        QCOMPARE(namesIn(handleOf(common)), QStringList{u"common.example"_s});
    }

    void words_data()
    {
        QTest::addColumn<QString>("said");
        QTest::addColumn<TlsProbe>("look");
        QTest::addColumn<bool>("verify");
        QTest::addColumn<QString>("words");
        const auto row = [](const char *what, const char *said, const TlsProbe &look, const QString &words,
                            bool verify = true) {
            QTest::newRow(what) << QString::fromLatin1(said) << look << verify << words;
        };
        const char *failed = "TLS/SSL error: certificate verify failed";
        const QString trusted = u"some authority\"); name its file in MySQLTopologySSLCAFile"_s;
        TlsProbe look = goodLook();
        look.end = TlsProbe::End::NoTls;
        row("no TLS there", "", look, u"offers no TLS; switch it on there, or unset MySQLTopologyUseMutualTLS"_s);
        row("no TLS, as the connector says", "SSL is required, but the server does not support it", {},
            u"offers no TLS"_s);
        look = goodLook();
        look.isOld = true;
        look.protocol = u"TLSv1.1"_s;
        row("an old server", "unsupported protocol", look, u"speaks TLSv1.1 at most, and Baton TLS 1.2 and later"_s);
        for (const int code : {X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY, X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN,
                               X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT, X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE})
            row(qPrintable(u"unknown authority %1"_s.arg(code)), failed, untrusted(code), trusted);
        look = untrusted(X509_V_ERR_CERT_HAS_EXPIRED);
        row("one between", failed, look, u"between the server's and its CA has expired"_s);
        look.until = QDateTime(QDate(2026, 2, 3), QTime(4, 5, 6), Qt::UTC);
        row("expired", failed, look, u"certificate (db1) expired on 2026-02-03 04:05:06 UTC; renew it"_s);
        look = untrusted(X509_V_ERR_CERT_NOT_YET_VALID);
        look.from = look.until;
        row("too early", failed, look, u"valid only from 2027-01-01 00:00:00 UTC; correct the clock"_s);
        row("too weak", failed, untrusted(X509_V_ERR_EE_KEY_TOO_SMALL),
            u"not trusted: the library's words; renew it"_s);
        look = goodLook();
        look.isForHost = false;
        row("another's", failed, look, u"is not for db7, but for db1.example, 10.0.0.1; let it"_s);
        look.names.clear();
        row("nobody's", failed, look, u"is not for db7, but for no host at all; let it"_s);
        row("refused by the server", "tlsv1 alert unknown ca", goodLook(), u"refuses our certificate"_s);
        row("refused, and not verified by us", "tlsv1 alert unknown ca", look, u"refuses our certificate"_s, false);
        row("another's key", "key values mismatch", {},
            u"PrivateKeyFile does not belong to the certificate in MySQLTop"_s);
        row("no certificate in the file", "no certificate or crl found", {}, u"MySQLTopologySSLCAFile holds no cert"_s);
        row("no PEM", "no start line", {}, u"is not in PEM form"_s);
        row("another passphrase", "bad decrypt", {}, u"cannot be decrypted with the passphrase in BATON_SSL"_s);
        row("anything else", "unexpected eof", {}, u"the TLS handshake failed; check MySQLTopologySSLCAFile, "_s);
    }
    void words()
    {
        QFETCH(QString, said);
        QFETCH(TlsProbe, look);
        QFETCH(bool, verify);
        QFETCH(QString, words);
        ServerTls tls = topology();
        tls.verify = verify;
        const QDateTime now(QDate(2026, 11, 20), QTime(12, 0), Qt::UTC);
        const QString told = explainTls(said, look, u"db7"_s, tls, now);
        QVERIFY2(told.contains(words), qPrintable(told));
    }

    void aRefusalThatDoesNotSpeakOfIt()
    {
        const QString keys = u"MySQLOrchestrator"_s;
        ServerTls tls = topology();
        QCOMPARE(tlsHint(1045, {}, keys, nullptr), u"; a user who must use TLS needs MySQLOrchestratorUseMutualTLS"_s);
        QCOMPARE(tlsHint(1045, {}, keys, &tls), QString());
        QVERIFY(tlsHint(2013, u"at 'sending authentication information'"_s, keys, &tls)
                    .contains(u"refuses our certificate"));
        QCOMPARE(tlsHint(2013, u"during query"_s, keys, &tls), QString());
        tls.certificate.clear();
        QCOMPARE(tlsHint(1045, {}, keys, &tls),
                 u"; a user who must show a certificate needs MySQLOrchestratorSSLCertFile"_s);
        QCOMPARE(tlsHint(2003, {}, keys, nullptr), QString());
    }

    void whatIsLearnedIsToldOnce()
    {
        Counters counters;
        TlsRequirements book(counters);
        const InstanceKey one{u"db1"_s, 3306}, two{u"db2"_s, 3306};
        QStringList told;
        book.setListener([&](const InstanceKey &key, bool required) {
            told.append(u"%1 %2"_s.arg(key.toString()).arg(int(required)));
        });
        book.learn(one, true);
        book.learn(one, true);
        book.learn(two, false);
        QVERIFY(book.isRequired(one) && !book.isRequired(two));
        book.learn(one, false);
        book.remember({one, two}); // what is known is newer
        QVERIFY(!book.isRequired(one) && book.isRequired(two));
        QCOMPARE(told, QStringList({u"db1:3306 1"_s, u"db1:3306 0"_s}));
        QCOMPARE(counters.value(Counter::TlsWriteCache), 2);
        QCOMPARE(counters.value(Counter::TlsReadCache), 4);
    }
};

BATON_TEST(TstServerTls)
#include "tst_servertls.moc"
