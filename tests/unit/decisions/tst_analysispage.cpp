// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "model/analysis/rules.h"
#include "tests/support/testmain.h"

using namespace baton;

namespace {

QString wordsOf(const RuleRow &row)
{
    QStringList words;
    for (const Condition *condition : row.conditions)
        words << condition->words.toString();
    return words.join(QStringLiteral(", "));
}

QString follows(const RuleRow &row)
{
    if (isOnlyTold(row.number))
        return QStringLiteral("told");
    for (int i = 0; i <= int(kLastAnalysisCode); ++i) {
        const auto code = AnalysisCode(i);
        if (toString(code) != row.code)
            continue;
        if (isActionable(code))
            return QStringLiteral("detection and recovery");
        return isDetection(code) ? QStringLiteral("detection") : QStringLiteral("told");
    }
    return {};
}

} // namespace

/// resources/docs/developers/rules.md tells the tables as they are.
class TstAnalysisPage : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theDecisionTableIsTold()
    {
        QStringList expected;
        for (const RuleRow &row : decisionTable())
            expected << QStringLiteral("| %1 | %2 | %3 | %4 |")
                            .arg(QString::number(row.number), row.code, wordsOf(row), follows(row));
        QCOMPARE(linesAfter(QStringLiteral("| Row | Code |")), expected);
    }

    void theStructureTableIsTold()
    {
        QStringList expected;
        for (const RuleRow &row : structureTable())
            expected << QStringLiteral("| %1 | %2 |").arg(row.code, wordsOf(row));
        QCOMPARE(linesAfter(QStringLiteral("| Warning |")), expected);
    }

    void theUsersPageNamesEveryCode()
    {
        QFile file(QStringLiteral(BATON_DOCS "/reference/analysis-codes.md"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString page = QString::fromUtf8(file.readAll());
        for (const RuleRow &row : decisionTable() + structureTable())
            QVERIFY2(page.contains(QStringLiteral("`%1`").arg(row.code)), qPrintable(row.code));
    }

private:
    /// The rows of the table whose heading begins so.
    static QStringList linesAfter(const QString &heading)
    {
        QFile file(QStringLiteral(BATON_DOCS "/developers/rules.md"));
        if (!file.open(QIODevice::ReadOnly))
            return {};
        const QStringList page = QString::fromUtf8(file.readAll()).split(u'\n');
        QStringList lines;
        bool inTable = false;
        for (const QString &line : page) {
            if (inTable && line.startsWith(u"| "))
                lines << line;
            inTable = line.startsWith(heading) || (inTable && line.startsWith(u'|'));
        }
        return lines;
    }
};

BATON_TEST(TstAnalysisPage)
#include "tst_analysispage.moc"
