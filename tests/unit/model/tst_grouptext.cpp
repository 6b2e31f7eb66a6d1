// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/grouptext.h"
#include "tests/support/testmain.h"

using namespace baton;

class TstGroupText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void saysWhoItIsAndWhomItMisses()
    {
        Instance instance;
        instance.key = {QStringLiteral("g2"), 3306};
        QCOMPARE(describeGroup(instance), QString());
        Group &group = instance.group;
        group.name = QStringLiteral("grp");
        QCOMPARE(describeGroup(instance),
                 QStringLiteral("g2:3306 is a member of group grp: state unknown, role unknown"));
        group.memberState = QStringLiteral("ONLINE");
        group.memberRole = QStringLiteral("SECONDARY");
        group.primary = {QStringLiteral("g1"), 3306};
        group.view = {{group.primary, {}, QStringLiteral("UNREACHABLE"), QStringLiteral("PRIMARY")},
                      {instance.key, {}, QStringLiteral("ONLINE"), QStringLiteral("SECONDARY")}};
        QCOMPARE(
            describeGroup(instance),
            QStringLiteral("g2:3306 is a member of group grp: state ONLINE, role SECONDARY; the primary is g1:3306; "
                           "it sees g1:3306 UNREACHABLE"));
        group.singlePrimary = false;
        QVERIFY(describeGroup(instance).contains(QStringLiteral("; every member may accept writes;")));
    }
};

BATON_TEST(TstGroupText)

#include "tst_grouptext.moc"
