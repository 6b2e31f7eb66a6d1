// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

/// Bans on leaving a region or a data centre, where the place of some servers is unknown.
class TstUnknownPlaces : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// With an unknown region it cannot be told whether the failover would leave the region.
    void nobodyIsPromotedWhereTheRegionIsUnknown()
    {
        FleetBuilder fleet;
        build(fleet);
        Policy policy;
        policy.preventCrossRegion = true;
        const auto vetoes = [&] {
            QStringList all;
            for (const Candidate &one : rankCandidates(fleet.cluster(), keyOf(QStringLiteral("m")), policy))
                all << (one.eligible ? Phrase() : one.why);
            return all;
        };
        const QString unknown = QStringLiteral("the region of %1 is unknown (PreventCrossRegionMasterFailover)");
        QCOMPARE(vetoes(), QStringList(3, unknown.arg(QStringLiteral("this replica"))));
        for (const QString &name : {a, b, c})
            fleet.find(name).with([](Server &s) { s.instance.region = QStringLiteral("eu"); });
        QCOMPARE(vetoes(), QStringList(3, unknown.arg(QStringLiteral("its master"))));
        fleet.find(QStringLiteral("m")).with([](Server &s) { s.instance.region = QStringLiteral("eu"); });
        QCOMPARE(vetoes(), QStringList(3, QString()));
    }
};

BATON_TEST(TstUnknownPlaces)
#include "tst_unknownplaces.moc"
