// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/probediagnosis.h"

#include "server/mysql/servererror.h"

namespace baton {

static const QString kCheapest = QStringLiteral("SELECT 1");

static LinkOptions forSpare(LinkOptions options)
{
    options.lifetimeSeconds = 0;
    options.limitsSetup = true;
    return options;
}

SpareLink::SpareLink(ProbeNetwork &network, const InstanceKey &key, LinkOptions options)
    : m_session(network.session(key, forSpare(std::move(options))))
{
}

bool SpareLink::isWanted(Mono now) const
{
    constexpr Duration kPause = 10s;
    return !m_session->opened() && (m_tried == kNever || now - m_tried >= kPause);
}

void SpareLink::keepOpen(Mono now)
{
    if (!isWanted(now))
        return;
    m_tried = now;
    // The probe has no deadline meanwhile, so a server that hangs now must not hold it for the whole read timeout.
    if (m_session->open().ok())
        m_session->answersWithin(QStringLiteral("SET SESSION wait_timeout = 31536000"), 1s); // a year, the maximum
}

bool SpareLink::answers()
{
    return m_session->answersWithin(kCheapest, 500ms);
}

/// Asks what a session is busy with. After a restart its number may be given to another user's session, which is left out.
static QString sessionQuestion(quint64 session)
{
    return QStringLiteral(
               "SELECT STATE AS state, INFO AS question FROM information_schema.PROCESSLIST WHERE ID = %1 AND"
               " COMMAND = 'Query' AND USER = SUBSTRING_INDEX(USER(), '@', 1)")
        .arg(session);
}

ProbeResult living(const InstanceKey &key, const QString &why)
{
    ProbeResult result;
    result.waits = true;
    result.error = Error{ErrorCode::Refused, QStringLiteral("%1 %2").arg(key.toString(), why), 0};
    return result;
}

static QString waitingText(const ResultSet &session)
{
    constexpr qsizetype kShown = 60;
    QString question = session.text(u"question").simplified();
    if (question.size() > kShown)
        question = question.first(kShown) + u'…';
    return QStringLiteral("has not responded to \"%1\" yet (state: %2)").arg(question, session.text(u"state"));
}

std::optional<ProbeResult> diagnose(const OpenConnections &connections, bool last, const Clock &clock,
                                    const DiagnosisTold &told)
{
    told({connections.key, clock.now(), false});
    Session *open = &connections.spare.session();
    if (!connections.spare.answers()) {
        open = &connections.link;
        connections.link.close();
        if (const Answer answer = open->ask(kCheapest); answer.error) {
            ProbeResult result;
            result.error = answer.error;
            return result;
        }
    }
    told({connections.key, clock.now(), true});
    const Answer session = open->ask(sessionQuestion(connections.asked));
    // The connection ended during the question, as all others may have: only a new one tells why.
    if (session.error && isConnectionError(session.error->native) && !last)
        return std::nullopt;
    if (session.error)
        return living(connections.key, QStringLiteral("does not even report what its sessions wait for"));
    if (!session.sets.isEmpty() && !session.sets.first().isEmpty())
        return living(connections.key, waitingText(session.sets.first()));
    if (last)
        return living(
            connections.key,
            QStringLiteral(
                "responds, but no probe of it finishes: the link is too slow, or the connection gets closed"));
    return std::nullopt;
}

} // namespace baton
