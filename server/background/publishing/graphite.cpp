// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/publishing/graphite.h"

#include "server/core/log.h"

#include <QNetworkProxy>

namespace baton {

namespace {

/// With so many unsent bytes the connection is given up.
constexpr qint64 kMostUnsent = 1'000'000;

} // namespace

QByteArray graphiteLines(const QString &prefix, const QList<Measure> &measures, Wall now)
{
    const qint64 seconds = std::chrono::floor<std::chrono::seconds>(now.time_since_epoch()).count();
    QString lines;
    for (const Measure &one : measures)
        lines += QStringLiteral("%1.%2.%3 %4 %5\n")
                     .arg(prefix, one.name, one.isCount ? QStringLiteral("count") : QStringLiteral("value"))
                     .arg(one.value)
                     .arg(seconds);
    return lines.toUtf8();
}

Graphite::Graphite(GraphiteOptions options, const Clock &clock, Read read)
    : m_options(std::move(options))
    , m_clock(clock)
    , m_read(std::move(read))
{
    m_socket.setProxy(QNetworkProxy::NoProxy);
    QObject::connect(&m_timer, &QTimer::timeout, &m_socket, [this] { push(); });
    QObject::connect(&m_socket, &QTcpSocket::connected, &m_socket, [this] { send(); });
    QObject::connect(&m_socket, &QTcpSocket::errorOccurred, &m_socket, [this] { noteTrouble(m_socket.errorString()); });
}

void Graphite::begin()
{
    m_running = true;
    if (m_options.host.isEmpty())
        return;
    m_timer.start(std::chrono::duration_cast<std::chrono::milliseconds>(m_options.every));
    push();
}

void Graphite::stop()
{
    m_running = false;
    m_timer.stop();
    m_socket.abort();
}

void Graphite::reconfigure(const GraphiteOptions &options)
{
    if (options == m_options)
        return;
    m_options = options;
    if (!m_running)
        return;
    stop();
    begin();
}

void Graphite::push()
{
    if (m_socket.state() == QAbstractSocket::ConnectedState && m_socket.bytesToWrite() < kMostUnsent)
        return send();
    // Also ends an attempt to connect that has been pending since the last time.
    m_socket.abort();
    m_socket.connectToHost(m_options.host, m_options.port);
}

void Graphite::send()
{
    m_socket.write(graphiteLines(m_options.prefix, m_read(), m_clock.wall()));
    if (!m_trouble.isEmpty())
        logInfo(QStringLiteral("Graphite at %1:%2 takes numbers again.").arg(m_options.host).arg(m_options.port));
    m_trouble.clear();
}

/// Logs each kind of trouble once: when Graphite is away, that usually lasts for many attempts.
void Graphite::noteTrouble(const QString &text)
{
    if (text == m_trouble)
        return;
    m_trouble = text;
    logWarning(
        QStringLiteral("Graphite at %1:%2 takes no numbers: %3").arg(m_options.host).arg(m_options.port).arg(text));
}

} // namespace baton
