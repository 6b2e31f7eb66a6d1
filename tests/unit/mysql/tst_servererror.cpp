// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/servererror.h"
#include "tests/support/testmain.h"

using namespace baton;

Q_DECLARE_METATYPE(baton::ErrorCode)
Q_DECLARE_METATYPE(baton::Contact)

class TstServerError : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void numbers_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<bool>("gone");
        QTest::addColumn<bool>("lives");
        QTest::addColumn<bool>("refusal");
        QTest::addColumn<ErrorCode>("code");
        QTest::addColumn<Contact>("contact");
        const auto row = [](const char *name, int number, bool gone, bool lives, bool refusal, ErrorCode code,
                            Contact contact) {
            QTest::newRow(name) << number << gone << lives << refusal << code << contact;
        };
        const auto alive = [&](const char *name, int number, bool refusal) {
            row(name, number, false, true, refusal, ErrorCode::Refused, Contact::Alive);
        };
        const auto dead = [&](const char *name, int number) {
            row(name, number, true, false, false, ErrorCode::Unreachable, Contact::Unreachable);
        };
        alive("too many connections proves life", 1040, false);
        alive("access denied proves life", 1045, false);
        alive("a blocked host proves life", 1129, false);
        alive("a lock wait timeout proves life", 1205, false);
        alive("a read-only server proves life", 1290, false);
        alive("a newer server's number proves life", 3159, false);
        alive("no right to a database is a refusal", 1044, true);
        alive("a statement this server does not know is a refusal", 1064, true);
        alive("an unknown table is a refusal", 1109, true);
        alive("no right to a table is a refusal", 1142, true);
        alive("no right to a column is a refusal", 1143, true);
        alive("a missing table is a refusal", 1146, true);
        alive("an unknown variable is a refusal", 1193, true);
        alive("a missing privilege is a refusal", 1227, true);
        alive("not supported yet is a refusal", 1235, true);
        alive("an unknown engine is a refusal", 1286, true);
        alive("no right to a routine is a refusal", 1370, true);
        alive("it asks for a plugin that is not allowed", 5010, false);
        row("a server that goes down is no proof of life", 1053, false, false, false, ErrorCode::Refused,
            Contact::Unreachable);
        dead("no socket", 2002);
        dead("nobody listens", 2003);
        dead("the name is unknown", 2005);
        dead("the connection had gone", 2006);
        dead("the handshake broke", 2012);
        dead("TLS could not be agreed", 2026);
        dead("a malformed packet", 2027);
        dead("the connection was reset while in use", 2055);
        dead("the connector could not read an answer", 5013);
        dead("it was ended for idling, who knows when", 4031);
        dead("it was killed", 1927);
        row("lost while waiting: it may hang", 2013, true, false, false, ErrorCode::Timeout, Contact::Hanging);
        row("no number at all", 0, false, false, false, ErrorCode::Unreachable, Contact::Unreachable);
    }
    void numbers()
    {
        QFETCH(int, number);
        QTEST(isConnectionError(number), "gone");
        QTEST(isProofOfLife(number), "lives");
        QTEST(isRefusal(number), "refusal");
        QTEST(errorCodeOf(number), "code");
        QTEST(contactOf(Error{errorCodeOf(number), {}, number}), "contact");
    }

    void theConnectorsOwnErrorsProveNothing() { QVERIFY(!isProofOfLife(5000) && !isProofOfLife(5025)); }
    void aServerThatIsNotTrustedIsAlive() { QCOMPARE(contactOf(Error{ErrorCode::Refused, {}, 2026}), Contact::Alive); }
    void aTimeoutOfOursIsHanging() { QCOMPARE(contactOf(Error{ErrorCode::Timeout, {}, 0}), Contact::Hanging); }
};

BATON_TEST(TstServerError)

#include "tst_servererror.moc"
