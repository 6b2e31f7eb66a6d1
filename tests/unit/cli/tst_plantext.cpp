// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/output/plantext.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

class TstPlanText : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void theCommandReadsTheSameBackend()
    {
        Plan plan;
        plan.order.command = u"stop-replica"_s;
        plan.order.server = {u"db1"_s, 3306};
        const auto command = [&](const QString &config) { return planText(plan, config).section(u": "_s, -1); };
        const QString rest = u"-c stop-replica -i db1:3306 -confirm "_s + plan.hash();
        QCOMPARE(command({}), u"baton "_s + rest);
        QCOMPARE(command(u"/etc/my shop's.json"_s), u"baton -config '/etc/my shop'\\''s.json' "_s + rest);
    }
};

BATON_TEST(TstPlanText)
#include "tst_plantext.moc"
