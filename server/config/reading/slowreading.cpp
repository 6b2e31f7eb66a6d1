// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/reading/slowreading.h"

#include "server/config/settings.h"
#include "server/core/log.h"

namespace baton {

SlowReadingNotice::SlowReadingNotice(const QStringList &files, std::chrono::milliseconds patience)
    : m_thread([end = m_end.get_future(), patience, names = files.isEmpty() ? defaultConfigFiles() : files] {
        if (end.wait_for(patience) == std::future_status::timeout)
            logError(QStringLiteral("%1: still reading, with the files named there; see whether a disk hangs, or one "
                                    "of them is a pipe that no process writes to")
                         .arg(names.join(QStringLiteral(", "))));
    })
{
}

SlowReadingNotice::~SlowReadingNotice()
{
    m_end.set_value();
    m_thread.join();
}

} // namespace baton
