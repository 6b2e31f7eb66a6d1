// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/discovery/names.h"

#include <QTest>

using namespace baton;
using namespace baton::test;

class TstNameSettings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void anotherMethodForgetsWhatTheOldOneSaid()
    {
        NameFixture f(looking(LookupMethod::Cname));
        f.say(kA.host, kB.host);
        QCOMPARE(f.resolved(kA), kB);
        NameOptions options = looking(LookupMethod::Cname);
        options.expiry = std::chrono::minutes(3);
        f.book->reconfigure(options);
        QCOMPARE(f.book->cache().size(), 1); // nothing that was learned is wrong now
        options.rejectPattern = QStringLiteral("^b");
        f.book->reconfigure(options);
        QVERIFY(f.book->cache().isEmpty());
        QCOMPARE(f.resolved(kA), kA);
        f.book->reconfigure(looking(LookupMethod::None));
        QCOMPARE(f.book->resolve(kA).key, kA);
        const int asked = f.asked;
        QVERIFY(f.book->resolve({QStringLiteral("c"), 3306}).settled);
        QCOMPARE(f.asked.load(), asked);
    }

    void serversAreCalledAsNowConfigured()
    {
        NameOptions options = looking(LookupMethod::None);
        options.naming = ServerNaming::Hostname;
        NameFixture f(options);
        f.say(QStringLiteral("own"), QStringLiteral("own"));
        f.say(QStringLiteral("reported"), QStringLiteral("reported"));
        const auto name = [&f] {
            f.ownName(kA, QStringLiteral("own"), QStringLiteral("reported"));
            return f.book->resolve(kA).key.host;
        };
        QTRY_COMPARE(name(), QStringLiteral("own"));
        options.naming = ServerNaming::ReportHost;
        f.book->reconfigure(options);
        QTRY_COMPARE(name(), QStringLiteral("reported"));
        options.naming = ServerNaming::Given;
        f.book->reconfigure(options);
        QCOMPARE(name(), kA.host);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstNameSettings)
#include "tst_namesettings.moc"
