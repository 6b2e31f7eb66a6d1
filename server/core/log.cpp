// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/log.h"

#include "model/text/printable.h"
#include "server/core/systemlog.h"

#include <QDateTime>
#include <atomic>
#include <cstdio>
#include <mutex>

namespace baton {

static std::atomic<LogLevel> leastLevel{LogLevel::Error};
static std::mutex sinkMutex;
static std::function<void(LogLevel, const QString &)> currentSink;
static std::function<void(LogLevel, const QString &)> currentCopy;

static const char *word(LogLevel level)
{
    switch (level) {
    case LogLevel::Info: return "INFO";
    case LogLevel::Warning: return "WARNING";
    case LogLevel::Error: return "ERROR";
    case LogLevel::Fatal: return "FATAL";
    }
    return "ERROR";
}

void logLine(LogLevel level, const QString &said)
{
    if (level < leastLevel)
        return;
    const QString text = printable(said);
    const std::lock_guard lock(sinkMutex);
    if (currentCopy)
        currentCopy(level, text);
    if (currentSink) {
        currentSink(level, text);
        return;
    }
    const QByteArray stamp = QDateTime::currentDateTime().toString(QStringLiteral("yyyy-MM-dd HH:mm:ss")).toLatin1();
    std::fprintf(stderr, "%s %s %s\n", stamp.constData(), word(level), text.toUtf8().constData());
}

void setLogLevel(LogLevel level)
{
    leastLevel = level;
}

void setLogCopy(std::function<void(LogLevel, const QString &)> copy)
{
    const std::lock_guard lock(sinkMutex);
    currentCopy = std::move(copy);
}

void setLogSink(std::function<void(LogLevel, const QString &)> sink)
{
    const std::lock_guard lock(sinkMutex);
    currentSink = std::move(sink);
}

} // namespace baton
