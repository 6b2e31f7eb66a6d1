// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/output/manual.h"

#include "server/cli/commands/command.h"
#include "tests/support/testmain.h"

#include <QFile>

using namespace baton;
using namespace Qt::StringLiterals;

static QString documentation(const QString &name)
{
    QFile file(QStringLiteral(BATON_DOCS) + u'/' + name);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

class TstManual : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void thePageIsThatOfTheRows()
    {
        QVERIFY2(documentation(u"reference/commands.md"_s) == manualMarkdown(),
                 "baton help --markdown > resources/docs/reference/commands.md");
    }

    void theManualPageIsThatOfTheRows()
    {
        QVERIFY2(documentation(u"baton.1"_s) == manualPage(), "baton help --man > resources/docs/baton.1");
    }

    /// Synonyms, too.
    void knowsEveryCommandOfOrchestrator()
    {
        QFile file(QStringLiteral(BATON_TEST_DATA "/cli/commands.txt"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QStringList names = QString::fromLatin1(file.readAll()).split(u'\n', Qt::SkipEmptyParts);
        QVERIFY(names.size() > 140);
        QStringList missing;
        for (const QString &name : names) {
            if (!findCommand(name))
                missing << name;
        }
        QCOMPARE(missing.join(u' '), QString());
    }

    void acceptsEveryFlagOfOrchestrator_data()
    {
        QTest::addColumn<QString>("flag");
        for (const char *name : {"config",
                                 "c",
                                 "strict",
                                 "i",
                                 "s",
                                 "d",
                                 "owner",
                                 "reason",
                                 "duration",
                                 "pattern",
                                 "alias",
                                 "pool",
                                 "hostname",
                                 "discovery",
                                 "quiet",
                                 "verbose",
                                 "debug",
                                 "stack",
                                 "skip-binlog-search",
                                 "skip-unresolve",
                                 "skip-unresolve-check",
                                 "noop",
                                 "binlog",
                                 "statement",
                                 "grab-election",
                                 "promotion-rule",
                                 "version",
                                 "skip-continuous-registration",
                                 "enable-database-update",
                                 "ignore-raft-setup",
                                 "tag"})
            QTest::newRow(name) << QString::fromLatin1(name);
    }

    void acceptsEveryFlagOfOrchestrator()
    {
        QFETCH(QString, flag);
        for (const QString &dashes : {u"-"_s, u"--"_s}) {
            const bool known = parseArguments({dashes + flag + u"=true"_s}).ok();
            QVERIFY2(known, qPrintable(dashes + flag));
        }
    }
};

BATON_TEST(TstManual)
#include "tst_manual.moc"
