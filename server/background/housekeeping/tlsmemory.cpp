// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/housekeeping/tlsmemory.h"

#include "server/core/log.h"

namespace baton {

Status rememberTls(TlsRequirements &book, TlsTable &table, WriteBehind &store)
{
    BATON_TRY(required, table.required());
    book.remember(required);
    book.setListener([&table, &store](const InstanceKey &key, bool isRequired) {
        logInfo(isRequired ? QStringLiteral("%1 requires TLS; Baton uses TLS from now on.").arg(key.toString())
                           : QStringLiteral("%1 offers no TLS any more; Baton connects without it from now on.")
                                 .arg(key.toString()));
        store.post([&table, key, isRequired] {
            if (const Status saved = table.save(key, isRequired); !saved.ok())
                logWarning(saved.error().message);
        });
    });
    return Done{};
}

} // namespace baton
