// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/arguments/arguments.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstArguments : public QObject
{
    Q_OBJECT

    static Arguments parsed(const QString &line)
    {
        const Result<Arguments> result = parseArguments(line.split(u' ', Qt::SkipEmptyParts));
        if (result)
            return *result;
        Arguments refused;
        refused.command = u"refused: "_s + result.error().message;
        return refused;
    }

private Q_SLOTS:
    void readsText_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("instance");
        QTest::addColumn<QStringList>("positional");
        QTest::newRow("nothing") << u""_s << u""_s << u""_s << QStringList{};
        QTest::newRow("next word") << u"-c topology -i a:1"_s << u"topology"_s << u"a:1"_s << QStringList{};
        QTest::newRow("two dashes") << u"--c topology --i a:1"_s << u"topology"_s << u"a:1"_s << QStringList{};
        QTest::newRow("equals") << u"-c=topology --i=a:1"_s << u"topology"_s << u"a:1"_s << QStringList{};
        QTest::newRow("equals in the value") << u"-c=a=b -i="_s << u"a=b"_s << u""_s << QStringList{};
        QTest::newRow("the value may look like a flag") << u"-c -i x"_s << u"-i"_s << u""_s << QStringList{u"x"_s};
        QTest::newRow("the last one wins") << u"-c a -c b"_s << u"b"_s << u""_s << QStringList{};
        QTest::newRow("twice the same") << u"-c a -i b -i b"_s << u"a"_s << u"b"_s << QStringList{};
        QTest::newRow("flags go on behind cli") << u"-c a cli -i b"_s << u"a"_s << u"b"_s << QStringList{u"cli"_s};
        QTest::newRow("flags stop at another word")
            << u"-c a config -i b"_s << u"a"_s << u""_s << QStringList{u"config"_s, u"-i"_s, u"b"_s};
        QTest::newRow("two dashes alone end them")
            << u"-c a -- -i b"_s << u"a"_s << u""_s << QStringList{u"-i"_s, u"b"_s};
        QTest::newRow("one dash is a word")
            << u"-c a - -i b"_s << u"a"_s << u""_s << QStringList{u"-"_s, u"-i"_s, u"b"_s};
        QTest::newRow("a boolean takes no word") << u"-debug -c a"_s << u"a"_s << u""_s << QStringList{};
        QTest::newRow("what follows a boolean is a word")
            << u"-c a -debug false -i b"_s << u"a"_s << u""_s << QStringList{u"false"_s, u"-i"_s, u"b"_s};
    }

    void readsText()
    {
        QFETCH(QString, line);
        const Arguments arguments = parsed(line);
        QTEST(arguments.command, "command");
        QTEST(arguments.instance, "instance");
        QTEST(arguments.positional, "positional");
    }

    void readsBooleans_data()
    {
        QTest::addColumn<QString>("word");
        QTest::addColumn<bool>("discovery");
        for (const char *no : {"0", "f", "F", "false", "FALSE", "False"})
            QTest::newRow(no) << u"-discovery="_s + QString::fromLatin1(no) << false;
        for (const char *yes : {"1", "t", "T", "true", "TRUE", "True"})
            QTest::newRow(yes) << u"--discovery="_s + QString::fromLatin1(yes) << true;
        QTest::newRow("by name") << u"-discovery"_s << true;
        QTest::newRow("not given") << u""_s << true;
    }

    void readsBooleans()
    {
        QFETCH(QString, word);
        QTEST(parsed(word + u" http"_s).discovery, "discovery");
        QCOMPARE(parsed(word + u" http"_s).positional, QStringList{u"http"_s});
    }

    void refuses_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("names");
        QTest::newRow("unknown") << u"-c a -colour red"_s << u"-colour"_s;
        QTest::newRow("unknown with a value") << u"--colour=red"_s << u"-colour"_s;
        QTest::newRow("names are not shortened") << u"-conf x"_s << u"-conf"_s;
        QTest::newRow("case counts") << u"-C topology"_s << u"-C"_s;
        QTest::newRow("no value") << u"-debug -c"_s << u"-c"_s;
        QTest::newRow("one letter too far") << u"-alais a"_s << u"did you mean -alias?"_s;
        QTest::newRow("two servers") << u"-i a -i b"_s << u"-i is given twice, as 'a' and as 'b'"_s;
        QTest::newRow("two clusters") << u"-alias a -alias b"_s << u"-alias is given twice"_s;
        QTest::newRow("no boolean") << u"-debug=maybe"_s << u"maybe"_s;
        QTest::newRow("empty boolean") << u"-debug="_s << u"-debug"_s;
        QTest::newRow("three dashes") << u"---c a"_s << u"---c"_s;
        QTest::newRow("no name") << u"-=a"_s << u"-=a"_s;
    }

    void refuses()
    {
        QFETCH(QString, line);
        QFETCH(QString, names);
        const Result<Arguments> result = parseArguments(line.split(u' '));
        QVERIFY(!result);
        QCOMPARE(result.error().code, ErrorCode::InvalidArgument);
        QVERIFY2(result.error().message.contains(names), qPrintable(result.error().message));
    }

    void helpEndsReading()
    {
        QVERIFY(parsed(u"-c a -h -nonsense"_s).help);
        QVERIFY(parsed(u"--help"_s).help);
        QVERIFY(!parsed(u"help"_s).help);
    }

    void defaults()
    {
        const Arguments arguments;
        QCOMPARE(arguments.promotionRule, u"prefer"_s);
        QVERIFY(arguments.discovery && !arguments.noop && !arguments.verbose);
    }

    void everyFlagIsReadAndListed()
    {
        for (const FlagSpec &spec : flagSpecs()) {
            const QString name = QString::fromLatin1(spec.name);
            const bool isText = std::holds_alternative<QString Arguments::*>(spec.member);
            QVERIFY2(parseArguments({u"-"_s + name + (isText ? u"=json"_s : u"=false"_s)}), spec.name);
            QVERIFY2(flagsText().contains(u"  -"_s + name + (isText ? u" text"_s : u" "_s)), spec.name);
        }
    }

    void splitsInstances_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QStringList>("instances");
        QTest::newRow("none") << u""_s << QStringList{};
        QTest::newRow("one") << u"a:1"_s << QStringList{u"a:1"_s};
        QTest::newRow("commas") << u"a:1,b:2"_s << QStringList{u"a:1"_s, u"b:2"_s};
        QTest::newRow("runs of anything") << u" a:1, \t\r\nb:2,,c "_s << QStringList{u"a:1"_s, u"b:2"_s, u"c"_s};
        QTest::newRow("IPv6") << u"[::1]:3306 ::2"_s << QStringList{u"[::1]:3306"_s, u"::2"_s};
    }

    void splitsInstances()
    {
        QFETCH(QString, text);
        QTEST(splitInstances(text), "instances");
    }
};

BATON_TEST(TstArguments)
#include "tst_arguments.moc"
