// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/api/limitedlog.h"
#include "server/core/tlsfiles.h"

namespace baton {

class HttpEdge;

/// The listener's certificate and key, as read from their files. Main thread.
class ListenerTls
{
public:
    /// Without files nothing is encrypted. `edge` outlives this.
    ListenerTls(std::optional<TlsFiles> files, HttpEdge &edge, const Clock &clock);

    /// Before the edge listens. The error has a line for each problem.
    Status begin();
    /// Uses the certificate and key as just read for new connections, and logs that; when they are no good, the old ones stay.
    void renew(const TlsReading &reading);

private:
    void use(const QSslConfiguration &configuration);

    const std::optional<TlsFiles> m_files;
    HttpEdge &m_edge;
    const Clock &m_clock;
    LimitedLog m_log;
    QSslConfiguration m_inUse;
};

} // namespace baton
