// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/time.h"

#include <functional>

#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
#define BATON_IS_SANITIZED 1
#elif defined(__has_feature)
#if __has_feature(address_sanitizer) || __has_feature(thread_sanitizer)
#define BATON_IS_SANITIZED 1
#endif
#endif

namespace baton::test {

/// Time that passes only while everything waits. As long as such an object lives, its thread and those that are started meanwhile run one
/// at a time; where several could go on, the seed decides. When all of them wait, the clocks of the process jump to the next moment that one
/// waits for. So a wait of ten seconds costs nothing, and a seed leads to the same run each time.
///
/// It takes the place of the C library's functions that wait or tell the time, as sanitizers do: it is not possible with them.
class VirtualTime
{
public:
    /// `passed` is told how far the time has jumped.
    VirtualTime(quint32 seed, std::function<void(Duration)> passed);
    /// The threads that were started meanwhile have ended.
    ~VirtualTime();
    VirtualTime(const VirtualTime &) = delete;
    VirtualTime &operator=(const VirtualTime &) = delete;

    static bool isPossible();
    /// Lets the calling thread wait that long. Does nothing where virtual time is not possible.
    static void pass(Duration time);
};

} // namespace baton::test
