// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <functional>

#ifdef __has_feature
#define BATON_HAS_FEATURE(feature) __has_feature(feature)
#else
#define BATON_HAS_FEATURE(feature) 0
#endif
#if defined(__SANITIZE_THREAD__) || BATON_HAS_FEATURE(thread_sanitizer)
#define BATON_FINDS_RACES 1
#endif
#if defined(BATON_FINDS_RACES) || defined(__SANITIZE_ADDRESS__) || BATON_HAS_FEATURE(address_sanitizer)
#define BATON_IS_SANITIZED 1
#endif

namespace baton::test {

#ifdef BATON_IS_SANITIZED
constexpr bool kIsSanitized = true;
#else
constexpr bool kIsSanitized = false;
#endif

/// Time that passes only while everything waits. As long as such an object lives, its thread and those that are started meanwhile run one
/// at a time; where several could go on, the seed decides. When all of them wait, the clocks of the process jump to the next moment that one
/// waits for. So a wait of ten seconds costs nothing, and a seed leads to the same run each time.
///
/// It takes the place of the C library's functions that wait or tell the time. Under ThreadSanitizer it does nothing: threads that take
/// turns have no races to find.
class VirtualTime
{
public:
    /// `passed` is told how far the time has jumped.
    VirtualTime(quint32 seed, std::function<void(Duration)> passed);
    /// The threads that were started meanwhile have ended.
    ~VirtualTime();
    VirtualTime(const VirtualTime &) = delete;
    VirtualTime &operator=(const VirtualTime &) = delete;

    /// Lets the calling thread wait that long. Does nothing outside of virtual time.
    static void pass(Duration time);

    /// While such an object lives, its thread belongs to a simulated process. So do the threads that it starts meanwhile, for good.
    class InProcess
    {
    public:
        explicit InProcess(const void *process);
        ~InProcess();
        InProcess(const InProcess &) = delete;
        InProcess &operator=(const InProcess &) = delete;

    private:
        const void *m_before = nullptr;
    };
    /// As SIGSTOP and a later SIGCONT: the threads of that process get no turn. The calling thread runs until it waits.
    static void suspend(const void *process, Duration time);
};

} // namespace baton::test
