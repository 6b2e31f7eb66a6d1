// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/auditoutputs.h"

#include "server/config/settings.h"
#include "server/core/systemlog.h"
#include "server/store/tables/audittable.h"

#include <QDateTime>
#include <QFile>

namespace baton {

AuditOutputs auditOutputs(const Settings &settings)
{
    AuditOutputs outputs{settings.auditToBackendDb, settings.auditLogFile, {}};
    if (settings.auditToSyslog) {
        // Shared, because functions are copied.
        outputs.syslog = [log = std::make_shared<SystemLog>()](const QString &line) {
            log->send(LogLevel::Info, line);
        };
    }
    return outputs;
}

QString auditLine(const AuditEntry &entry)
{
    const qint64 at = std::chrono::floor<std::chrono::seconds>(entry.at.time_since_epoch()).count();
    QString message = entry.message;
    message.replace(u'\t', u' ').replace(u'\n', u' ');
    return QStringList{QDateTime::fromSecsSinceEpoch(at).toString(QStringLiteral("yyyy-MM-dd HH:mm:ss")),
                       entry.type,
                       entry.key.host,
                       QString::number(entry.key.port),
                       QStringLiteral("[%1]").arg(entry.clusterName),
                       message,
                       {}}
        .join(u'\t');
}

void writeAudit(const AuditOutputs &outputs, const AuditEntry &entry)
{
    if (outputs.file.isEmpty() && !outputs.syslog)
        return;
    const QString line = auditLine(entry);
    if (outputs.syslog)
        outputs.syslog(line);
    if (outputs.file.isEmpty())
        return;
    // One write in append mode: lines of several threads and processes do not mix.
    QFile file(outputs.file);
    const QByteArray bytes = (line + u'\n').toUtf8();
    if (!file.open(QIODevice::Append | QIODevice::Unbuffered) || file.write(bytes) != bytes.size())
        logError(QStringLiteral("The audit cannot be written to %1: %2 (AuditLogFile)")
                     .arg(outputs.file, file.errorString()));
}

} // namespace baton
