// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/configreader.h"
#include "tests/support/testmain.h"
#include "tests/unit/mysql/probeanswers.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// All responses here are written from the documentation of MariaDB 12.3 and MySQL 26.7. No such server has been run.
class TstNewerServers : public QObject
{
    Q_OBJECT

    static constexpr auto kMariaDb12 = "12.3.2-MariaDB";
    static constexpr auto kMySql26 = "26.7.0";

private Q_SLOTS:
    void aMySqlWithoutItsDeprecatedVariablesIsProbed()
    {
        ScriptedSession session;
        session.then({vital(QString::fromLatin1(kMySql26))})
            .then({}, Error{ErrorCode::Refused, u"Unknown system variable 'binlog_format'"_s, 1193})
            .then(answers(kMySql26, kMySqlSections));
        ProbeMemory memory;
        QVERIFY(probe(session, memory, before()).complete);
        QCOMPARE(session.asked().size(), 3);
        QVERIFY(!session.asked().first().contains(u"binlog_format"));
        QVERIFY(session.asked().last().contains(u"'ROW' AS binlog_format"));
        for (const QString &question : session.asked())
            QVERIFY2(!question.contains(QRegularExpression(u"@@global\\.\\w*(slave|master)"_s)), qPrintable(question));
    }

    void eachLevelOfReadOnlyButOffIsReadOnly()
    {
        for (const QString &level : {u"OFF"_s, u"ON"_s, u"NO_LOCK"_s, u"NO_LOCK_NO_ADMIN"_s}) {
            const Instance read = readAnswers({{Section::Vital}, {}}, {table(u"read_only"_s, {level})}, before());
            QCOMPARE(read.readOnly, level != u"OFF");
            ScriptedSession session;
            session.then({table(u"Variable_name|Value"_s, {u"read_only|"_s + level})});
            QCOMPARE(readServerConfig(session, read, {}).value(u"read_only"_s), read.readOnly ? u"ON"_s : level);
        }
    }

    void aBinlogInInnoDbIsNoticed()
    {
        QVERIFY(composeScript(knows(kMariaDb12)).text.contains(u"binlog_storage_engine"));
        for (const QString &engine : {QString(), u"innodb"_s}) {
            const ResultSet variables = table(u"Variable_name|Value"_s, {u"binlog_storage_engine|"_s + engine});
            QCOMPARE(readAnswers({{Section::SemiSync}, {}}, {variables}, before()).hasInnoDbBinlog, !engine.isEmpty());
        }
    }
};

BATON_TEST(TstNewerServers)
#include "tst_newerservers.moc"
