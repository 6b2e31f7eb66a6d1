// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/reload.h"

#include "server/config/keys/settingsrows.h"

namespace baton {

Reloaded mergeReloaded(const Settings &running, const Settings &read)
{
    Reloaded result{read, {}, {}};
    for (const SettingRow &row : settingRows()) {
        if (row.use == SettingUse::OldName || row.use == SettingUse::NoEffect)
            continue; // an old name is compared under its new one
        std::visit(
            [&](auto member) {
                if (running.*member == read.*member)
                    return;
                const bool live = row.use != SettingUse::AtStart;
                (live ? result.changed : result.needRestart).append(row.name());
                if (!live)
                    result.settings.*member = running.*member;
            },
            row.member);
    }
    // These follow from how the process was started.
    result.settings.policy.noop = running.policy.noop;
    result.settings.policy.virtualNames = running.policy.virtualNames;
    result.settings.policy.proxies = running.policy.proxies;
    result.settings.isOutsideRaft = running.isOutsideRaft;
    if (running.accountResolver)
        result.settings.accountResolver = running.accountResolver;
    result.settings.policy.fenceOnIsolation = read.fenceMasterOnIsolation && running.raftEnabled;
    return result;
}

} // namespace baton
