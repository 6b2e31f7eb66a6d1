// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/usecases/admitting.h"

namespace baton::test {

inline bool admitAll(AutoAction /*action*/, const InstanceKey & /*server*/)
{
    return true;
}

/// Admits everything but this action.
inline Admit refusing(AutoAction refused)
{
    return [refused](AutoAction action, const InstanceKey &) { return action != refused; };
}

} // namespace baton::test
