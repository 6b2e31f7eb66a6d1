// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/reading/slowreading.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

/// While a configuration is slow to read, the log says what is being waited for.
class TstSlowReading : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void tellsWhichFilesAreWaitedFor()
    {
        const LogLines log;
        const SlowReadingNotice notice({QStringLiteral("/mnt/conf.json")}, 1ms);
        QTRY_COMPARE(log.with(u"/mnt/conf.json: still reading"_s), 1);
    }

    void saysNothingOfAQuickOne()
    {
        const LogLines log;
        { // ends before the notice is due
            const SlowReadingNotice notice({}, 1h);
        }
        QCOMPARE(log.all(), QStringList());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstSlowReading)
#include "tst_slowreading.moc"
