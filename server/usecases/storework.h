// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/core/mailbox.h"
#include "server/core/wakeup.h"

#include <functional>
#include <thread>

namespace baton {

/// Does work that may wait for the backend or for a name server on a thread of its own, one piece after the other, so that the
/// caller does not wait. Answers come back in the event loop of the thread that made the object; those that are pending when it is
/// destroyed are never given.
class StoreWork
{
public:
    StoreWork();
    ~StoreWork();

    template<typename T>
    using Answer = std::function<void(Result<T>)>;

    /// Does `work` on the other thread and hands `answer` what it returned. Refused at once (Conflict) when too much waits.
    template<typename T>
    void ask(std::function<Result<T>()> work, Answer<T> answer)
    {
        if (m_waiting.size() >= kMaxWaiting) {
            answer(tooMuch());
            return;
        }
        m_waiting.post([this, work = std::move(work), answer = std::move(answer)]() mutable {
            m_answers.post([result = work(), answer = std::move(answer)] { answer(result); });
        });
    }

    static constexpr size_t kMaxWaiting = 256;

private:
    static Error tooMuch();

    LoopQueue m_answers;
    Mailbox<std::function<void()>> m_waiting;
    std::thread m_thread;
};

} // namespace baton
