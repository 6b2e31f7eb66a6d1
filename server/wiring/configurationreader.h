// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/checks/listenercheck.h"
#include "server/core/wakeup.h"

#include <QTimer>
#include <chrono>
#include <deque>
#include <future>

namespace baton {

/// What the configuration files say now, and the certificates and keys that they name.
struct ConfigurationReading {
    Result<Settings> settings; ///< whole and checked
    QStringList warnings;      ///< of certificates that are shown to servers
    std::optional<TlsReading> listener;
};

/// Reads the configuration on threads of its own, so that a file on a disk that hangs, or a pipe, delays neither health checks nor the
/// lease. Main thread; needs its event loop.
class ConfigurationReader
{
public:
    using Answer = std::function<void(ConfigurationReading)>;
    static constexpr std::chrono::milliseconds kPatience = std::chrono::seconds(10);

    explicit ConfigurationReader(std::chrono::milliseconds patience = kPatience);
    /// Waits for a second at most for a reading that is under way, since the process may be about to end.
    ~ConfigurationReader();
    ConfigurationReader(const ConfigurationReader &) = delete;
    ConfigurationReader &operator=(const ConfigurationReader &) = delete;

    /// `asked` as loadSettings() takes it. Calls are served in order, so that the last one gets the newest files. An error when the files
    /// could not be read in time.
    void read(const QStringList &asked, const QString &extraFile, const std::optional<TlsFiles> &listener,
              Answer answer);

private:
    struct Question {
        QStringList asked;
        QString extraFile;
        std::optional<TlsFiles> listener;
        Answer answer;
    };
    struct Finished {
        int number;
        ConfigurationReading reading;
    };
    void begin();
    void finish(ConfigurationReading reading);
    void giveUp(const QString &why);

    const std::chrono::milliseconds m_patience;
    std::deque<Question> m_questions; ///< the first is under way
    int m_number = 0;                 ///< of the one under way
    std::future<void> m_end;          ///< of its thread
    QTimer m_timer;
    LoopMailbox<Finished> m_finished;
};

} // namespace baton
