// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>
#include <chrono>
#include <future>
#include <thread>

namespace baton {

/// Logs once that the configuration is still being read, so that an operator does not wait without a message: a disk may hang, or a
/// pipe may have no writer. Create it before the reading and destroy it after.
class SlowReadingNotice
{
public:
    static constexpr std::chrono::milliseconds kPatience = std::chrono::seconds(5);

    /// `files` as loadSettings() takes them.
    explicit SlowReadingNotice(const QStringList &files, std::chrono::milliseconds patience = kPatience);
    ~SlowReadingNotice();
    SlowReadingNotice(const SlowReadingNotice &) = delete;
    SlowReadingNotice &operator=(const SlowReadingNotice &) = delete;

private:
    std::promise<void> m_end;
    std::thread m_thread;
};

} // namespace baton
