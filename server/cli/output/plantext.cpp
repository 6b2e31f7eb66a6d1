// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/output/plantext.h"

#include "model/planning/changes/changetext.h"
#include "model/text/quotedtext.h"

namespace baton {

using namespace Qt::StringLiterals;

QString planText(const Plan &plan, const QString &config)
{
    const QString file = config.isEmpty() ? QString() : u"-config %1 "_s.arg(shellWord(config));
    return describePlan(plan, u"baton %1-c %2 -confirm %3"_s.arg(file, plan.order.toString(), plan.hash()));
}

} // namespace baton
