// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

namespace baton::test {

/// Empty without an error.
template<typename Value>
QString troubleIn(const Result<Value> &result)
{
    return result.ok() ? QString() : QString(result.error().message);
}

} // namespace baton::test
