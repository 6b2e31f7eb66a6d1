// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/format/fleettext.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/twins.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace baton;
using namespace baton::test;

class TstFleetText : public QObject
{
    Q_OBJECT

    struct Reader {
        HandClock clock;
        FleetTwin fleet;
        WireContext context;
        FleetText text{fleet, [this]() -> const WireContext & {
                           context.now = clock.now();
                           context.wall = clock.wall();
                           return context;
                       }};
        QList<QByteArray> told;

        Reader() { fleet.put({makeServer(clock, 3301), makeServer(clock, 3302, 3301)}); }
        void ask()
        {
            text.ask([this](const QByteArray &json) { told.append(json); });
        }
        /// How many servers the newest answer has; -1 when there is none.
        qsizetype servers() const { return told.isEmpty() ? -1 : QJsonDocument::fromJson(told.last()).array().size(); }
    };

private Q_SLOTS:
    void isMadeOnceForAllWhoAsk()
    {
        Reader reader;
        reader.ask();
        reader.ask();
        QVERIFY(reader.told.isEmpty()); // this thread does not wait for the answer
        QTRY_COMPARE(reader.told.size(), 2);
        QCOMPARE(reader.servers(), 2);
        reader.ask();
        QCOMPARE(reader.told.size(), 3); // at once
        QVERIFY(reader.told.last().isSharedWith(reader.told.at(1)));
    }

    void aNewServerIsInTheNextAnswer()
    {
        Reader reader;
        reader.ask();
        QTRY_COMPARE(reader.servers(), 2);
        reader.fleet.put({makeServer(reader.clock, 3305)});
        reader.ask();
        QCOMPARE(reader.told.size(), 1);
        QTRY_COMPARE(reader.servers(), 3);
    }

    void whoAsksWhileItIsMadeGetsNothingOlder()
    {
        Reader reader;
        reader.ask();
        reader.fleet.put({makeServer(reader.clock, 3305)});
        reader.ask();
        QTRY_COMPARE(reader.told.size(), 2);
        QCOMPARE(reader.servers(), 3);
    }

    void isMadeAnewWhileReadersGoOn()
    {
        Reader reader;
        reader.ask();
        QTRY_COMPARE(reader.told.size(), 1);
        reader.clock.pass(150ms);
        reader.ask(); // still good, but old enough to have the next one made
        QCOMPARE(reader.told.size(), 2);
        QVERIFY(reader.told.last().isSharedWith(reader.told.first()));
        QTRY_VERIFY((reader.ask(), !reader.told.last().isSharedWith(reader.told.first())));
        reader.clock.pass(1s);
        const qsizetype before = reader.told.size();
        reader.ask(); // too old to be given out
        QCOMPARE(reader.told.size(), before);
        QTRY_COMPARE(reader.told.size(), before + 1);
    }
};

BATON_TEST(TstFleetText)
#include "tst_fleettext.moc"
