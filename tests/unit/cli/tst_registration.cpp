// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/registration.h"
#include "server/store/schema/schema.h"
#include "tests/support/testmain.h"

#include <QTemporaryDir>

using namespace baton;
using namespace Qt::StringLiterals;

class TstRegistration : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsARunningCommandInNodeHealth()
    {
        QTemporaryDir folder;
        const auto opened = Database::open(folder.filePath(u"store.sqlite3"_s));
        QVERIFY(opened.ok());
        Database &database = **opened;
        QVERIFY(migrate(database).ok());
        const SystemClock clock;
        const auto beats = [&] {
            qint64 count = 0;
            (void)database.read(u"select incrementing_indicator, extra_info, command from node_health"_s, {},
                                [&](const Row &row) {
                                    QCOMPARE(row.text(1), u"CLIMode"_s);
                                    QCOMPARE(row.text(2), u"topology"_s);
                                    count += row.number(0);
                                });
            return count;
        };
        {
            const RunRegistration registration(database, clock, u"topology"_s);
            QCOMPARE(beats(), 1);
            QTRY_COMPARE(beats(), 2);
        }
        const qint64 last = beats();
        QVERIFY(last >= 2);
        QCOMPARE(NodeTable(database).available(clock.wall())->size(), 1);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstRegistration)
#include "tst_registration.moc"
