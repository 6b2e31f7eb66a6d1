// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/settings.h"
#include "server/store/sql/backendaddress.h"
#include "tests/support/testmain.h"

using namespace baton;

/// What the MySQLOrchestrator… keys come to; that a connection keeps to it is shown on real servers.
class TstBackendAddress : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void keysAreTakenOver();
    void tlsIsAskedForByOneKey();
    void noTimeoutIsEndless();
};

static Settings named()
{
    Settings settings;
    settings.mySqlOrchestratorDatabase = QStringLiteral("orchestrator");
    return settings;
}

void TstBackendAddress::keysAreTakenOver()
{
    Settings settings = named();
    QCOMPARE(backendAddress(settings).toString(), QStringLiteral("127.0.0.1:3306/orchestrator"));
    settings.mySqlOrchestratorHost = QStringLiteral("fe80::1");
    settings.mySqlOrchestratorPort = 3307;
    settings.mySqlOrchestratorUser = QStringLiteral("baton");
    settings.mySqlOrchestratorPassword = QStringLiteral("secret");
    settings.mySqlOrchestratorReadTimeoutSeconds = 7;
    settings.mySqlConnectTimeoutSeconds = 3;
    settings.mySqlConnectionLifetimeSeconds = 55;
    settings.mySqlOrchestratorRejectReadOnly = true;
    const auto address = backendAddress(settings);
    QCOMPARE(address.toString(), QStringLiteral("[fe80::1]:3307/orchestrator"));
    QCOMPARE(address.user + u'/' + address.password, QStringLiteral("baton/secret"));
    QCOMPARE(address.readTimeoutSeconds, 7);
    QCOMPARE(address.connectTimeoutSeconds, 3);
    QCOMPARE(address.lifetimeSeconds, 55);
    QVERIFY(address.rejectReadOnly && !backendAddress(named()).rejectReadOnly);
}

void TstBackendAddress::tlsIsAskedForByOneKey()
{
    Settings settings = named();
    settings.mySqlOrchestratorSslPrivateKeyFile = QStringLiteral("key.pem");
    settings.mySqlOrchestratorSslCertFile = QStringLiteral("cert.pem");
    settings.mySqlOrchestratorSslCaFile = QStringLiteral("ca.pem");
    QVERIFY(!backendAddress(settings).tls);
    settings.mySqlOrchestratorUseMutualTls = true;
    const auto address = backendAddress(settings);
    QVERIFY(address.tls && address.tls->verify);
    QCOMPARE(address.tls->key + address.tls->certificate + address.tls->authorities,
             QStringLiteral("key.pemcert.pemca.pem"));
    settings.mySqlOrchestratorSslSkipVerify = true;
    QVERIFY(!backendAddress(settings).tls->verify);
}

void TstBackendAddress::noTimeoutIsEndless()
{
    Settings settings = named();
    settings.mySqlOrchestratorReadTimeoutSeconds = settings.mySqlConnectTimeoutSeconds = 0;
    QCOMPARE(backendAddress(settings).readTimeoutSeconds, 1);
    QCOMPARE(backendAddress(settings).connectTimeoutSeconds, 1);
}

BATON_TEST(TstBackendAddress)
#include "tst_backendaddress.moc"
