// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "server/usecases/measures.h"

#include <QTcpSocket>
#include <QTimer>
#include <functional>

namespace baton {

/// Where numbers are sent, and as what.
struct GraphiteOptions {
    QString host; ///< empty: nowhere
    quint16 port = 2003;
    QString prefix;       ///< GraphitePath without `{hostname}`
    Duration every = 60s; ///< GraphitePollSeconds
    friend bool operator==(const GraphiteOptions &, const GraphiteOptions &) = default;
};

/// `prefix.name.value 7 1772366400`, one line for each; `.count` where something was counted.
QByteArray graphiteLines(const QString &prefix, const QList<Measure> &measures, Wall now);

/// Writes the service's numbers to Graphite now and then, as plain text over TCP. Lives on the main thread and never waits: what
/// cannot be sent is left out, and the next time it connects anew.
class Graphite
{
public:
    using Read = std::function<QList<Measure>()>;
    Graphite(GraphiteOptions options, const Clock &clock, Read read);
    /// From now on.
    void reconfigure(const GraphiteOptions &options);
    void begin();
    void stop();

private:
    void push();
    void send();
    void noteTrouble(const QString &text);

    GraphiteOptions m_options;
    const Clock &m_clock;
    const Read m_read;
    QTcpSocket m_socket;
    QTimer m_timer;
    bool m_running = false;
    QString m_trouble; ///< what was logged last
};

} // namespace baton
