// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/arguments/checkflags.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstCheckFlags : public QObject
{
    Q_OBJECT

    /// `-c COMMAND ...`; what is refused, or nothing.
    static QString refusalOf(const QStringList &words)
    {
        const Result<Arguments> arguments = parseArguments(QStringList{u"-c"_s} + words);
        if (!arguments)
            return arguments.error().message;
        const CommandSpec *spec = findCommand(arguments->command);
        const Status checked = spec ? checkFlags(*spec, *arguments) : Status(Done{});
        return checked ? QString() : QString(checked.error().message);
    }

private Q_SLOTS:
    void refuses_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::addColumn<QString>("names");
        const auto row = [](const char *name, const QStringList &words, const char *names) {
            QTest::newRow(name) << words << QString::fromLatin1(names);
        };
        row("no hash", {u"relocate"_s, u"-i"_s, u"a"_s, u"-d"_s, u"b"_s, u"-confirm"_s, u""_s}, "-confirm is empty");
        row("a mark has no plan", {u"forget"_s, u"-i"_s, u"a"_s, u"-dry-run"_s}, "which forget is not");
        row("nor a hash", {u"tag"_s, u"-i"_s, u"a"_s, u"-confirm"_s, u"12"_s}, "which tag is not");
        row("nor an empty one", {u"tag"_s, u"-i"_s, u"a"_s, u"-confirm="_s}, "which tag is not");
        row("a mark in earnest", {u"begin-maintenance"_s, u"-i"_s, u"a"_s, u"-noop"_s}, "-noop");
        row("everywhere", {u"disable-global-recoveries"_s, u"-noop"_s}, "-noop");
        row("no server", {u"set-read-only"_s, u"-i"_s, u""_s}, "-i is empty");
        row("a blank server", {u"set-read-only"_s, u"-i"_s, u" "_s}, "-i is empty");
        row("a comma", {u"which-master"_s, u"-i"_s, u","_s}, "-i is empty");
        row("no cluster", {u"topology"_s, u"-alias="_s}, "-alias is empty");
        row("neither", {u"fence"_s, u"-i="_s, u"-alias="_s}, "-i is empty");
        row("no successor", {u"graceful-master-takeover-auto"_s, u"-alias"_s, u"a"_s, u"-d"_s, u""_s}, "-d is empty");
        row("nor by -s", {u"repoint"_s, u"-i"_s, u"a"_s, u"-s="_s}, "-s is empty");
        row("behind -d", {u"set-read-only"_s, u"-d"_s, u"a"_s}, "set-read-only does not look at -d");
        row("behind -alias", {u"begin-downtime"_s, u"-alias"_s, u"a"_s}, "begin-downtime does not look at -alias");
        row("of one cluster", {u"ack-all-recoveries"_s, u"-alias"_s, u"a"_s}, "leave it out");
        row("a port as a server", {u"discover"_s, u"-i"_s, u"db1 22001"_s}, "\"22001\" names no server");
    }

    void refuses()
    {
        QFETCH(QStringList, words);
        QFETCH(QString, names);
        const QString refusal = refusalOf(words);
        QVERIFY2(refusal.contains(names), qPrintable(refusal));
    }

    void accepts_data()
    {
        QTest::addColumn<QStringList>("words");
        QTest::newRow("this host") << QStringList{u"topology"_s};
        QTest::newRow("a plan") << QStringList{u"relocate"_s, u"-i"_s, u"a"_s, u"-d"_s, u"b"_s, u"-dry-run"_s};
        QTest::newRow("a plan in shadow mode") << QStringList{u"stop-replica"_s, u"-i"_s, u"a"_s, u"-noop"_s};
        QTest::newRow("a question changes nothing") << QStringList{u"which-master"_s, u"-i"_s, u"a"_s, u"-noop"_s};
        QTest::newRow("more than is needed")
            << QStringList{u"forget"_s, u"-i"_s, u"a"_s, u"-alias"_s, u"b"_s, u"-d"_s, u"c"_s, u"-pattern"_s, u"d"_s};
        QTest::newRow("a question about all") << QStringList{u"clusters"_s, u"-alias"_s, u"a"_s, u"-i="_s};
        QTest::newRow("the server is enough") << QStringList{u"topology"_s, u"-i"_s, u"a"_s, u"-alias="_s};
        QTest::newRow("the cluster is enough") << QStringList{u"topology"_s, u"-i="_s, u"-alias"_s, u"a"_s};
        QTest::newRow("a pool without members")
            << QStringList{u"submit-pool-instances"_s, u"-pool"_s, u"a"_s, u"-i="_s};
    }

    void accepts()
    {
        QFETCH(QStringList, words);
        QCOMPARE(refusalOf(words), QString());
    }
};

BATON_TEST(TstCheckFlags)
#include "tst_checkflags.moc"
