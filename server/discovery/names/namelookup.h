// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/store/tables/nametable.h"

namespace baton {

/// HostnameResolveMethod: how this machine makes a name canonical.
enum class LookupMethod { None, Default, Cname, Ip };
/// Case does not count; what is not known acts as `default` (upstream's rule).
LookupMethod parseLookupMethod(const QString &text);

/// Asks the machine's resolver. Blocks, possibly for many seconds. A name that is no name here is Unreachable, with the name
/// and the resolver's words.
Result<QString> lookUpName(LookupMethod method, const QString &host);
/// The first IPv4 and the first IPv6 address.
Result<HostAddresses> lookUpAddresses(const QString &host);

} // namespace baton
