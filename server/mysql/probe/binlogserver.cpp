// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/binlogserver.h"

#include "server/mysql/probe/replicationreader.h"
#include "server/mysql/servererror.h"

namespace baton {

namespace {

/// `22.08.4-maxscale` from the row MAXSCALE_VERSION; of unknown flavour when there is none.
ServerVersion versionOf(const ResultSet &variables)
{
    for (qsizetype row = 0; row < variables.size(); ++row) {
        const QString name = variables.text(u"Variable_name", row);
        if (name.compare(u"maxscale_version", Qt::CaseInsensitive) == 0)
            return ServerVersion::parse(variables.text(u"Value", row) + QStringLiteral("-maxscale"));
    }
    return {};
}

/// Sets what is true of every binlog server, whatever it answers. A binlog server has no name of its own, so it keeps the one it is known
/// by.
void describeBinlogServer(const ServerVersion &version, Instance &to)
{
    to.version = version;
    to.versionComment.clear();
    to.reportedHost = to.reportHost = to.key.host;
    to.reportPort = to.key.port;
    to.binlogFormat = QStringLiteral("INHERIT");
    to.readOnly = to.logBin = to.logReplicaUpdates = true;
    to.serverId = 0;
    to.serverUuid.clear();
}

/// Asks one statement at a time. Keeps the first error, and asks nothing more once the connection is lost.
class Conversation
{
public:
    Conversation(Session &session, ProbeResult &result) : m_session(session), m_result(result) {}

    /// Nothing when the statement was refused or the connection is lost.
    std::optional<ResultSet> ask(const char *statement)
    {
        if (m_result.error && isConnectionError(m_result.error->native))
            return std::nullopt;
        Answer answer = m_session.ask(QString::fromLatin1(statement));
        if (answer.error && (isConnectionError(answer.error->native) || !m_result.error))
            m_result.error = answer.error;
        if (answer.error || answer.sets.isEmpty())
            return std::nullopt;
        return answer.sets.first();
    }

private:
    Session &m_session;
    ProbeResult &m_result;
};

ProbeResult askBinlogServer(Session &session, const ServerVersion &version, const Instance &before)
{
    ProbeResult result;
    Conversation talk(session, result);
    Instance &to = result.instance = before;
    describeBinlogServer(version, to);
    if (const auto id = talk.ask("SELECT @@global.server_id AS server_id"))
        to.serverId = quint32(id->number(u"server_id"));
    if (const auto uuid = talk.ask("SELECT @@global.server_uuid AS server_uuid"))
        to.serverUuid = uuid->text(u"server_uuid");
    if (const auto own = talk.ask("SHOW MASTER STATUS"))
        to.binlog = {own->text(u"File"), own->number(u"Position")};
    if (const auto hosts = talk.ask("SHOW SLAVE HOSTS"))
        to.replicas = readReplicaHosts(*hosts);
    // Old binlog servers may refuse the questions above: the known values stay then. SHOW SLAVE STATUS has to be answered.
    if (result.error && !isConnectionError(result.error->native))
        result.error.reset();
    const auto status = talk.ask("SHOW SLAVE STATUS");
    if (!status || status->isEmpty()) {
        result.error = result.error.value_or(
            Error{ErrorCode::Refused,
                  QStringLiteral("%1 is a binlog server without a master").arg(before.key.toString()), 0});
        return result;
    }
    readReplication(*status, {}, to);
    result.answered = result.complete = true;
    return result;
}

} // namespace

std::optional<ProbeResult> probeBinlogServer(Session &session, ProbeMemory &memory, const Instance &before)
{
    const bool wasOne = memory.version.flavor() == Flavor::MaxScale;
    if (!wasOne && memory.version.flavor() != Flavor::Unknown)
        return std::nullopt;
    const Answer answer = session.ask(QStringLiteral("SHOW VARIABLES LIKE 'maxscale%'"));
    if (answer.error && (isConnectionError(answer.error->native) || answer.error->native == kAccessDenied)) {
        ProbeResult lost;
        lost.instance = before;
        lost.error = answer.error;
        return lost;
    }
    const ServerVersion version = answer.sets.isEmpty() ? ServerVersion() : versionOf(answer.sets.first());
    if (wasOne || version.flavor() == Flavor::MaxScale)
        memory.version = version;
    if (version.flavor() != Flavor::MaxScale)
        return std::nullopt;
    return askBinlogServer(session, version, before);
}

} // namespace baton
