// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/listenertls.h"

#include "server/api/edge/httpedge.h"
#include "server/config/checks/listenercheck.h"
#include "server/core/log.h"

#include <QDateTime>
#include <QSslCertificate>
#include <QSslKey>

namespace baton {

using namespace Qt::StringLiterals;

static QStringList sentences(const TlsReading &reading)
{
    QStringList list;
    for (const TlsProblem &each : reading.problems)
        list.append(keyOf(each.file) + u": "_s + each.text);
    return list;
}

ListenerTls::ListenerTls(std::optional<TlsFiles> files, HttpEdge &edge, const Clock &clock)
    : m_files(std::move(files))
    , m_edge(edge)
    , m_clock(clock)
    , m_log(clock)
{
}

void ListenerTls::use(const QSslConfiguration &configuration)
{
    m_inUse = configuration;
    m_edge.secure(configuration, [this](const QHostAddress &peer, const QString &why) {
        m_log.tell(u"HTTPS, %1: %2"_s.arg(peer.toString(), why));
    });
}

Status ListenerTls::begin()
{
    if (!m_files)
        return Done{};
    const auto wall = std::chrono::duration_cast<std::chrono::milliseconds>(m_clock.wall().time_since_epoch());
    const TlsReading reading = readTlsFiles(*m_files, QDateTime::fromMSecsSinceEpoch(wall.count(), Qt::UTC));
    if (!reading.good())
        return Error{ErrorCode::InvalidArgument, sentences(reading).join(u'\n')};
    use(reading.configuration);
    return Done{};
}

void ListenerTls::renew(const TlsReading &reading)
{
    for (const QString &each : sentences(reading))
        logError(each);
    if (!reading.good())
        return logError(u"The certificate and key in use stay."_s);
    for (const QString &each : reading.warnings)
        logWarning(keyOf(&TlsFiles::certificate) + u": "_s + each);
    const bool changed = reading.configuration != m_inUse;
    use(reading.configuration);
    if (changed)
        logInfo(u"New connections get the certificate of %1, valid until %2 UTC."_s.arg(
            m_inUse.localCertificate().subjectDisplayName(),
            m_inUse.localCertificate().expiryDate().toUTC().toString(u"yyyy-MM-dd HH:mm:ss"_s)));
}

} // namespace baton
