// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/rebuildtrials.h"

#include "model/text/printable.h"
#include "server/core/systemuser.h"

#include <QSysInfo>
#include <pwd.h>
#include <unistd.h>

namespace baton {

using namespace Qt::StringLiterals;

Result<QString> becomeServiceUser()
{
    if (const passwd *service = ::geteuid() == 0 ? ::getpwnam("baton") : nullptr;
        service && !(becomeUser(*service) && ::chdir("/") == 0))
        return Error{ErrorCode::Forbidden, u"cannot become the user baton; run this as the service's user"_s};
    const passwd *user = ::getpwuid(::geteuid());
    return user ? QString::fromLocal8Bit(user->pw_name) : QString::number(::geteuid());
}

/// Empty if the trial has passed.
static QString failureOfTrial(const HookRunner &hooks, const InstanceKey &server)
{
    const Result<QString> user = becomeServiceUser();
    if (!user)
        return user.error().message;
    QString output;
    const Status tried = hooks.tryRebuild({server}, {}, output);
    return tried
        ? QString()
        : printable(u"as %1 on %2: %3"_s.arg(*user, QSysInfo::machineHostName(),
                                             output.isEmpty() ? QString(tried.error().message) : output.simplified()));
}

void addRebuildTrials(const HookSettings &hooks, const QList<ClusterPtr> &clusters, ServerConfigs &configs)
{
    const HookRunner runner(hooks);
    const bool hasTrial = runner.hasRebuildTrial();
    for (const ClusterPtr &cluster : clusters) {
        for (const ServerPtr &server : cluster->servers) {
            const auto config = configs.find(server->key());
            if (config == configs.end() || !server->observation.valid() || !runner.rebuilds(server->instance.version))
                continue;
            config->lacksRebuildTrial = !hasTrial;
            if (hasTrial)
                config->failedRebuildTrial = failureOfTrial(runner, server->key());
        }
    }
}

} // namespace baton
