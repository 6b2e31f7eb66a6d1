// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/demo/demomoves.h"
#include "app/state/facts.h"
#include "tests/unit/app/storetest.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What the console keeps of the service's statement.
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
};

BATON_TEST(TstStatement)
#include "tst_statement.moc"
