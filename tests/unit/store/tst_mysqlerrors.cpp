// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/sql/mysqlerrors.h"

#include "server/store/sql/backendaddress.h"
#include "tests/support/testmain.h"

using namespace baton;

/// What a backend's errors come to in words; tests/system/backend/encrypting.py hears them from real servers.
class TstMySqlErrors : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aRollbackByGroupReplicationIsAConflict()
    {
        const auto isConflict = [](int number, const char *text) {
            return isBackendConflict(
                backendError({}, QStringLiteral("commit"), number, QString::fromLatin1(text)).native);
        };
        QVERIFY(isConflict(3101, "Plugin instructed the server to rollback the current transaction."));
        QVERIFY(isConflict(1180, "Got error 149 - 'Lock deadlock; Retry transaction' during COMMIT"));
        QVERIFY(!isConflict(1180, "Got error 5 - 'Input/output error' during COMMIT"));
    }
    void tlsInWords_data();
    void tlsInWords();
    void aTextThatIsTooLongIsNamedWithoutSql();
};

void TstMySqlErrors::tlsInWords_data()
{
    QTest::addColumn<int>("number");
    QTest::addColumn<QString>("said");
    QTest::addColumn<QString>("words");
    const auto row = [](const char *name, int number, const char *said, const char *words) {
        QTest::newRow(name) << number << QString::fromLatin1(said) << QString::fromLatin1(words);
    };
    row("broken later", 2026, "TLS/SSL error: Connection reset by peer", "the encrypted connection broke");
    row("refused by TLS 1.3", 2013, "Lost connection to server at 'sending authentication information'",
        "refuses our certificate");
}

void TstMySqlErrors::tlsInWords()
{
    QFETCH(int, number);
    QFETCH(QString, said);
    QFETCH(QString, words);
    BackendAddress address;
    address.host = QStringLiteral("db-backend");
    address.tls.emplace().certificate = QStringLiteral("baton.pem");
    const Error error = backendError(address, QStringLiteral("connecting"), number, said);
    QVERIFY2(error.message.contains(words), qPrintable(error.message));
    QVERIFY2(error.message.contains(said), "the original is kept");
    QCOMPARE(error.native, number);
}

void TstMySqlErrors::aTextThatIsTooLongIsNamedWithoutSql()
{
    const Error error = backendError({}, QStringLiteral("insert into database_instance_downtime"), 1406,
                                     QStringLiteral("Data too long for column 'owner' at row 1"));
    QCOMPARE(error.code, ErrorCode::InvalidArgument);
    QCOMPARE(error.message, QStringLiteral("the text given as owner is longer than the backend can store; shorten it"));
}

BATON_TEST(TstMySqlErrors)
#include "tst_mysqlerrors.moc"
