// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/agents/seedrules.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstSeedRules : public QObject
{
    Q_OBJECT

    template<typename T>
    static bool isRefused(const Result<T> &result, QStringView words)
    {
        return !result.ok() && result.error().message.contains(words);
    }

private Q_SLOTS:
    void onlyAStoppedServerWithoutReplicasIsOverwritten()
    {
        FleetBuilder servers;
        servers.master(u"crashed"_s).fails();
        servers.replica(u"up"_s);
        servers.replica(u"down"_s).fails();
        const FleetSnapshot fleet = snapshotOf(servers.cluster());
        const auto check = [&fleet](const QString &host, const Result<bool> &isRunning) {
            return checkSeedTarget({host, 3306}, isRunning, fleet);
        };
        QVERIFY(check(u"down"_s, false).ok());
        QVERIFY(check(u"unknown"_s, false).ok());
        QVERIFY(isRefused(check(u"down"_s, true), u"MySQL is running on down"));
        QVERIFY(isRefused(check(u"down"_s, Error{ErrorCode::Refused, u"status 500"_s}), u"Cannot tell"));
        QVERIFY(isRefused(check(u"up"_s, false), u"up:3306 is reachable"));
        QVERIFY(isRefused(check(u"crashed"_s, false), u"crashed:3306 is the master of"));
    }

    void theFirstSnapshotIsUsedUnlessOneIsMounted()
    {
        const QJsonArray volumes{QJsonObject{{u"Path"_s, u"/dev/a"_s}}, QJsonObject{{u"Path"_s, u"/dev/b"_s}}};
        QCOMPARE(chooseSeedVolume(u"db"_s, volumes, QJsonObject{}).valueOr({}), u"/dev/a"_s);
        QVERIFY(isRefused(chooseSeedVolume(u"db"_s, volumes, QJsonObject{{u"IsMounted"_s, true}}), u"is mounted"));
        QVERIFY(isRefused(chooseSeedVolume(u"db"_s, {}, QJsonObject{}), u"has no snapshot"));
    }

    void theSnapshotMustBeMountedAndFit()
    {
        const auto size = [](bool isMounted, qint64 bytes) {
            return seedSize(u"db"_s,
                            QJsonObject{{u"IsMounted"_s, isMounted},
                                        {u"MySQLDataPath"_s, u"/mnt/data"_s},
                                        {u"MySQLDiskUsage"_s, bytes}});
        };
        QVERIFY(isRefused(
            seedSize(u"db"_s,
                     QJsonObject{{u"IsMounted"_s, true}, {u"MySQLDataPath"_s, u""_s}, {u"MySQLDiskUsage"_s, 4096}}),
            u"holds no MySQL data"));
        QCOMPARE(size(true, 1LL << 42).valueOr(0), 1LL << 42);
        QVERIFY(!size(false, 100).ok());
        QVERIFY(!size(true, 0).ok());
        QVERIFY(checkSeedSpace(u"db"_s, 100, 100).ok());
        QVERIFY(isRefused(checkSeedSpace(u"db"_s, 100, 99), u"room for 99 bytes"));
    }

    void aVolumeHasNothingThatAShellWouldRun()
    {
        QVERIFY(checkVolumePath(u"/dev/mapper/vg_1-mysql+snap.2"_s).ok());
        for (const QString &path : {u"/dev/a b"_s, u"a;b"_s, u"$(a)"_s, u"-f"_s, u"/dev/*"_s, u"a\n"_s})
            QVERIFY2(!checkVolumePath(path).ok(), qPrintable(path));
    }

    void aCopyEndsWithItsReceiverOrStalls()
    {
        QVERIFY(!isCopied({{}, {}, 5min}).valueOr(true));
        QVERIFY(!isCopied({{}, true, 0s}).valueOr(true));
        QVERIFY(isCopied({true, {}, 6min}).valueOr(false));
        QVERIFY(isRefused(isCopied({{}, true, 6min}), u"no progress"));
        QVERIFY(isRefused(isCopied({{}, true, 6min, u"du failed"_s}), u"(mysql-du): du failed"));
        QVERIFY(isRefused(isCopied({false, true, 0s}), u"failed to receive"));
        QVERIFY(isRefused(isCopied({true, false, 0s}), u"failed to send"));
    }
};

BATON_TEST(TstSeedRules)
#include "tst_seedrules.moc"
