// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/masteraddress.h"
#include "tests/support/testmain.h"
#include "tests/unit/steps/serverstage.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstMasterAddress : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aNameOfAnotherServerIsUsedOnlyIfTrusted()
    {
        ServerStage stage(Flavor::MySQL);
        stage.fleet.add(u"d"_s, u"a"_s);
        stage.options.virtualNameOf = [](const QString &) -> Result<QString> { return u"d"_s; };
        QVERIFY(stage.run(StepKind::PointTo, u"c"_s, u"b"_s).text.contains(u"d:3306 is another server"));
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<a d<a"_s);
        stage.policy.virtualNames = VirtualNames::Trusted;
        QVERIFY(stage.runLast().status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<d d<a"_s);
        stage.policy.virtualNames = VirtualNames::Ignored;
        QVERIFY(stage.runLast().status.ok());
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<b d<a"_s);
    }

    void aFailoverFallsBackToTheRealName()
    {
        ServerStage stage(Flavor::MySQL);
        stage.options.virtualNameOf = [](const QString &) -> Result<QString> { return u"nowhere"_s; };
        stage.options.mayUseRealName = true;
        const StepOutcome pointed = stage.run(StepKind::PointTo, u"c"_s, u"b"_s);
        QVERIFY2(pointed.status.ok() && pointed.text.contains(u"cannot use a virtual name"), qPrintable(pointed.text));
        QCOMPARE(stage.fleet.picture(), u"a* b<a c<b"_s);
    }

    void binlogServersAreTrustedIfConfigured()
    {
        Instance found;
        found.serverId = 7;
        found.version = ServerVersion::parse(u"10.0.0 1.4.3-maxscale"_s);
        Policy policy;
        QVERIFY(checkVirtualName({}, found, policy).ok());
        policy.trustBinlogServerNames = false;
        QVERIFY(!checkVirtualName({}, found, policy).ok());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstMasterAddress)
#include "tst_masteraddress.moc"
