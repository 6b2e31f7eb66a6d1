// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Every row of the dialect table, asked and answered as a server of that row would, and what has shown it.
#include "model/analysis/receivererror.h"
#include "server/mysql/dialect.h"
#include "tests/support/loglines.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/mysql/recording.h"

#include <QDebug>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

constexpr auto kInSandbox = u" in the sandbox";

QString latin(const char *text)
{
    return QString::fromLatin1(text);
}

Instance instanceOf(const Recording &recorded)
{
    return readAnswers(recorded.script, recorded.sets, Instance{});
}

QString serverOf(const Recording &recorded)
{
    const ServerVersion version = instanceOf(recorded).version;
    return QStringLiteral("%1 %2.%3.%4")
        .arg(toString(version.flavor()))
        .arg(version.major())
        .arg(version.minor())
        .arg(version.patch());
}

/// `MySQL 8.0.22`: what a row begins with.
QString beginning(const Dialect &row)
{
    const QString patch = row.least.patch == 0 ? QString() : QStringLiteral(".%1").arg(row.least.patch);
    return QStringLiteral("%1 %2.%3%4").arg(toString(row.family)).arg(row.least.major).arg(row.least.minor).arg(patch);
}

/// What has shown a row: servers that ran, and servers whose answers were written from their manuals.
struct Shown {
    QStringList ran, neverRun;
};

Shown shownFor(const Dialect &row)
{
    Shown shown;
    for (const QString &name : recordings()) {
        const Recording recorded = recording(name);
        if (recorded.means.value(u"dialect"_s) != latin(row.name))
            continue;
        QStringList &list = recorded.from.endsWith(kInSandbox) ? shown.ran : shown.neverRun;
        if (!list.contains(serverOf(recorded)))
            list << serverOf(recorded);
    }
    return shown;
}

QString code(const char *text)
{
    return *text == '\0' ? QString() : u'`' + latin(text) + u'`';
}

QStringList tableOfRows()
{
    QStringList lines;
    for (const Dialect &row : dialects()) {
        const Shown shown = shownFor(row);
        lines << QStringLiteral("| `%1` | %2 | %3 | %4 |")
                     .arg(latin(row.name), beginning(row), shown.ran.join(u", "),
                          shown.neverRun.isEmpty()
                              ? QString()
                              : shown.neverRun.join(u", ") + u": never run against a real server"_s);
    }
    return lines;
}

QStringList tableOfWords()
{
    QStringList lines;
    for (const Dialect &row : dialects()) {
        lines << QStringLiteral("| `%1` | %2 | %3 | %4 | %5 | %6 | %7 |")
                     .arg(latin(row.name), code(row.replicaStatus),
                          *row.binlogStatus ? code(row.binlogStatus) : u"status variables"_s, code(row.replicaHosts),
                          QStringLiteral("`STOP %1`, `%2`").arg(latin(row.replica), latin(row.change.statement)),
                          code(row.words.positionWait), row.superReadOnly ? u"`super_read_only`"_s : u"`read_only`"_s);
    }
    return lines;
}

/// Sets for every section of a script; what was not recorded is empty.
QList<ResultSet> setsFor(const ProbeScript &script, const Recording &recorded)
{
    QList<ResultSet> sets;
    for (const Section section : script.sections) {
        const qsizetype at = recorded.script.sections.indexOf(section);
        sets << (at < 0 ? ResultSet() : recorded.sets.at(at));
    }
    return sets;
}

} // namespace

class TstServers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void asked_data()
    {
        QTest::addColumn<QString>("file");
        for (const QString &name : recordings())
            QTest::newRow(qPrintable(name)) << name;
    }
    /// The whole way of a probe: the version first, then every question of its row, then what was answered.
    void asked()
    {
        QFETCH(QString, file);
        const Recording recorded = recording(file);
        const ServerVersion version = instanceOf(recorded).version;
        const Dialect &row = dialectFor(version);
        QCOMPARE(latin(row.name), recorded.means.value(u"dialect"_s));
        ProbeMemory memory;
        memory.version = version;
        const ProbeScript script = composeScript(memory);
        ScriptedSession session;
        session.then({recorded.sets.first()}).then(setsFor(script, recorded));
        ProbeMemory fresh;
        const ProbeResult result = probe(session, fresh, Instance{});
        QVERIFY2(result.answered && result.complete && session.allGiven(), qPrintable(session.asked().join(u"\n")));
        for (const char *question :
             {row.replicaStatus, row.binlogStatus, row.replicaHosts, row.dumpers, row.heartbeats.received})
            QVERIFY2(session.asked().last().contains(latin(question)), question);
        QCOMPARE(result.instance.replication.master.toString(), instanceOf(recorded).replication.master.toString());
        QCOMPARE(result.instance.replication.lastIoErrno, instanceOf(recorded).replication.lastIoErrno);
        QCOMPARE(result.instance.gtidExecuted, instanceOf(recorded).gtidExecuted);
    }

    void columns_data() { asked_data(); }
    /// A row's words and the columns of its answers belong together.
    void columns()
    {
        QFETCH(QString, file);
        const Recording recorded = recording(file);
        const Dialect row = dialectFor(instanceOf(recorded).version);
        const ResultSet status = recorded.sets.at(recorded.script.sections.indexOf(Section::ReplicaStatus));
        if (status.isEmpty())
            return;
        const bool newWords = latin(row.replicaStatus) == u"SHOW REPLICA STATUS";
        for (const auto &[newer, older] : std::initializer_list<std::pair<QString, QString>>{
                 {u"Source_Host"_s, u"Master_Host"_s},
                 {u"Replica_IO_Running"_s, u"Slave_IO_Running"_s},
                 {u"Seconds_Behind_Source"_s, u"Seconds_Behind_Master"_s}}) {
            QVERIFY2(status.has(newWords ? newer : older), qPrintable(newWords ? newer : older));
            QVERIFY2(!status.has(newWords ? older : newer), qPrintable(newWords ? older : newer));
        }
    }

    void aRowThatNothingHasShownFails()
    {
        for (const Dialect &row : dialects()) {
            const Shown shown = shownFor(row);
            QVERIFY2(!shown.ran.isEmpty() || !shown.neverRun.isEmpty(), row.name);
        }
    }

    /// resources/docs/developers/dialects.md says the same; on a difference the lines it should have are printed.
    void theDocumentSaysWhatHasShownEachRow()
    {
        QFile file(QStringLiteral(BATON_SERVERS_DOCUMENT));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QStringList lines = QString::fromUtf8(file.readAll()).split(u'\n');
        const QStringList wanted = tableOfRows() + tableOfWords();
        QStringList found;
        for (const QString &line : lines) {
            if (line.startsWith(u"| `m") || line.startsWith(u"| `p"))
                found << line;
        }
        if (found != wanted)
            qInfo().noquote() << u"The document should have these lines:\n"_s + wanted.join(u'\n');
        QVERIFY(found == wanted);
    }

    /// 8.3 dropped @@master_info_repository: one question that names it would take all others with it.
    void gotcha_masterInfoRepository()
    {
        for (const QString &name : recordings()) {
            ProbeMemory memory;
            memory.version = instanceOf(recording(name)).version;
            QVERIFY2(!composeScript(memory).text.contains(u"info_repository"), qPrintable(name));
        }
        const Recording recorded = recording(u"mysql84-broken"_s);
        ProbeMemory memory;
        memory.version = instanceOf(recorded).version;
        const QList<ResultSet> sets = setsFor(composeScript(memory), recorded);
        ScriptedSession session;
        session.then(sets.mid(0, 4), ScriptedSession::error(1193)).then(sets);
        const ProbeResult result = probe(session, memory, Instance{});
        QVERIFY(result.answered);
        QVERIFY2(result.instance.supportsMySqlGtid(), "a refused question cost the GTIDs");
        QCOMPARE(result.instance.replication.gtidUse, GtidUse::MySql);
    }

    /// 8.4 knows no statement with SLAVE or MASTER in it.
    void gotcha_slaveAndMasterStatementsAreGone()
    {
        for (const char *text : {"8.4.6", "9.7.4"}) {
            ProbeMemory memory;
            memory.version = ServerVersion::parse(latin(text), u"MySQL Community Server"_s);
            const ReplicationWords words(memory.version);
            QStringList statements = composeScript(memory).text.split(u"; "_s);
            statements << words.stopReceiver() << words.startReceiver() << words.stopReplication()
                       << words.startReplication() << words.stopApplier() << words.startApplier()
                       << words.resetReplication() << words.pointTo({u"a"_s, 1}, {}) << words.changeHost(u"a"_s)
                       << words.waitFor({u"b.1"_s, 4});
            for (QString statement : statements) {
                // A table and a variable that kept their names.
                statement.remove(u"mysql.slave_master_info"_s).remove(u"@@global.log_slave_updates"_s);
                const bool asksByOldNames = statement.startsWith(u"SHOW GLOBAL STATUS");
                QVERIFY2(asksByOldNames
                             || (!statement.contains(u"SLAVE", Qt::CaseInsensitive)
                                 && !statement.contains(u"MASTER", Qt::CaseInsensitive)),
                         qPrintable(statement));
            }
        }
    }

    void gotcha_connectingToSource_data() { asked_data(); }
    /// A receiver that cannot connect is known by the number, and by either wording when there is none.
    void gotcha_connectingToSource()
    {
        QFETCH(QString, file);
        Replication link = instanceOf(recording(file)).replication;
        if (!file.endsWith(u"-broken"))
            return;
        QVERIFY2(link.lastIoError.contains(u"connecting to ", Qt::CaseInsensitive), qPrintable(link.lastIoError));
        link.lastIoErrno = 0;
        QVERIFY2(saysFailedToConnect(link), qPrintable(link.lastIoError));
        link.lastIoError.clear();
        QVERIFY(!saysFailedToConnect(link));
        link.lastIoErrno = 2003;
        QVERIFY(saysFailedToConnect(link));
    }

    /// From 8.0.26 on either pair of plugins may be there, with names of its own.
    void gotcha_semiSyncOfTheSourcePlugins()
    {
        for (const auto &[file, newer] : std::initializer_list<std::pair<QString, bool>>{
                 {u"mysql8043-semisync-master"_s, true}, {u"mysql8043-olderplugins-master"_s, false}}) {
            const SemiSync semiSync = instanceOf(recording(file)).semiSync;
            QVERIFY2(semiSync.available && semiSync.masterEnabled && semiSync.masterStatus, qPrintable(file));
            QCOMPARE(semiSync.clients, 1);
            QCOMPARE(semiSync.sourceWords, newer);
        }
    }

    void aSeriesThatWasNeverRunIsToldOnce()
    {
        const auto seriesOf = [](const ServerVersion &version) {
            return toString(version.flavor()) + version.majorText();
        };
        QSet<QString> ran;
        for (const QString &name : recordings()) {
            if (const Recording recorded = recording(name); recorded.from.endsWith(kInSandbox))
                ran << seriesOf(instanceOf(recorded).version);
        }
        for (const QString &name : recordings()) {
            const ServerVersion version = instanceOf(recording(name)).version;
            QVERIFY2(isTried(version) == ran.contains(seriesOf(version)), qPrintable(name));
        }
        const LogLines log;
        for (int server = 0; server < 2; ++server) {
            ScriptedSession session;
            session.then({oneRow({{u"version"_s, u"13.1.0-MariaDB"_s}})}).then({}, ScriptedSession::error(2013));
            ProbeMemory fresh;
            (void)probe(session, fresh, Instance{});
        }
        const QStringList lines = log.all();
        QCOMPARE(lines.size(), 1);
        QVERIFY2(lines.first().contains(u"MariaDB 13.1"), qPrintable(lines.first()));
    }

    void readOnlyHasMoreValuesOnMariaDb12_data()
    {
        QTest::addColumn<QString>("value");
        QTest::addColumn<bool>("readOnly");
        for (const char *yes : {"1", "ON", "NO_LOCK", "NO_LOCK_NO_ADMIN"})
            QTest::newRow(yes) << latin(yes) << true;
        for (const char *no : {"0", "OFF"})
            QTest::newRow(no) << latin(no) << false;
    }
    void readOnlyHasMoreValuesOnMariaDb12()
    {
        QFETCH(QString, value);
        const ResultSet vital = oneRow({{u"version"_s, u"12.0.2-MariaDB"_s}, {u"read_only"_s, value}});
        const ProbeScript script{{Section::Vital}, {}};
        QTEST(readAnswers(script, {vital}, Instance{}).readOnly, "readOnly");
    }
};

BATON_TEST(TstServers)

#include "tst_servers.moc"
