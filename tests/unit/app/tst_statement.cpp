// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demomoves.h"
#include "app/session/servicewords.h"
#include "app/state/facts.h"
#include "model/readiness/clusterstatement.h"
#include "tests/unit/app/storetest.h"

#include <QFile>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What the console keeps of the service's statement, and how it translates it.
class TstStatement : public StoreTest
{
    Q_OBJECT

    ClusterSummary summary() const { return summaryOf(m_store->state(), u"m:3306"_s); }

    void tellReadiness(const QString &outcome)
    {
        const QJsonObject readiness{
            {u"cluster"_s, u"m:3306"_s}, {u"ready"_s, true}, {u"statement"_s, QJsonObject{{u"outcome"_s, outcome}}}};
        tell(changeOf(next(), "readiness-changed", {{u"readiness"_s, readiness}}));
    }

    /// The sentences of every combination of what decides a statement's form.
    static QSet<QString> allSentences()
    {
        QSet<QString> sentences;
        for (int bits = 0; bits < 32; ++bits) {
            Readiness readiness;
            readiness.master = {u"a"_s, 1};
            readiness.successor = {u"b"_s, 2};
            readiness.nobodyWrites = readiness.protection.commitsWait = true;
            readiness.protection.why = u"it stays unmanaged, because a:1 is a co-master"_s;
            readiness.protection.state = bits & 1 ? ProtectionState::Protected : ProtectionState::NotProtected;
            readiness.mayLose = (bits & 2) != 0;
            readiness.lossRule = u"semi-sync";
            if (bits & 4)
                readiness.blockers << GateVerdict{
                    baton::Gate::NoCandidate, u"b:2 is taking over, or has done so"_s, {}};
            if (bits & 8) {
                readiness.warnings << (bits & 16 ? kFailoverRuns : kMasterIsDown).toString();
                (bits & 16 ? readiness.isFailingOver : readiness.isMasterDown) = true;
            }
            const QJsonObject statement = clusterStatement(readiness);
            for (const QJsonValue sentence : statement[u"summary"].toArray())
                sentences << sentence.toString();
            for (const QJsonValue line : statement[u"lines"].toArray())
                sentences << line[u"text"].toString();
        }
        return sentences;
    }

private Q_SLOTS:
    void init() { begin(); }

    void aHalfMovedClusterIsNotCalledBlocked()
    {
        tellReadiness(u"blocked"_s);
        const QJsonObject plan{{u"successor"_s, QJsonObject{{u"host"_s, u"m"_s}, {u"port"_s, 3306}}}};
        tell(changeOf(next(), "recovery-begun", {{u"recovery"_s, QJsonObject{{u"UID"_s, u"u"_s}}}, {u"plan"_s, plan}}));
        QVERIFY(!summary().readiness);
        tellReadiness(u"replacing"_s);
        QVERIFY(summary().readiness);
    }

    void theDemoHasProtectedAndUnprotectedClusters()
    {
        const Mono now{1000h};
        QStringList outcomes;
        for (const QJsonObject &readiness : demoReadiness(makeDemoFleet(now, Wall(1000h)), now))
            outcomes << readiness[u"statement"][u"outcome"].toString();
        QCOMPARE(outcomes.join(u' '), u"lossless may-lose may-lose may-lose lossless may-lose"_s);
    }

    void everySentenceIsTranslated()
    {
        QFile file(u"translations/service.tsv"_s);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QString table = QString::fromUtf8(file.readAll());
        const QRegularExpression english(u"[a-z]+ [a-z]+"_s);
        for (const QString &language : {u"zh_CN"_s, u"zh_TW"_s}) {
            const ServiceWords translator(table, language);
            for (const QString &sentence : allSentences()) {
                const QString text = translator.translated(sentence);
                QVERIFY2(text != sentence && !text.contains(english), qPrintable(text));
            }
        }
    }
};

BATON_TEST(TstStatement)
#include "tst_statement.moc"
