// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/sql/mysqlerrors.h"

#include "server/core/tlsexplainer.h"
#include "server/store/sql/backendaddress.h"

namespace baton {
namespace {

enum class Kind {
    Refused,
    Silent,
    Unknown,
    Denied,
    NoDatabase,
    NoRight,
    ReadOnly,
    Full,
    Busy,
    Conflict,
    Lost,
    Tls,
    Value,
    Schema
};

struct KnownError {
    int number;
    Kind kind;
};

constexpr KnownError kKnown[] = {
    {2002, Kind::Refused},    {2003, Kind::Refused},  {2005, Kind::Unknown},  {2026, Kind::Tls},
    {2006, Kind::Lost},       {2013, Kind::Lost},     {1053, Kind::Lost},     {1927, Kind::Lost},
    {3169, Kind::Lost},       {4031, Kind::Lost},     {1159, Kind::Silent},   {1045, Kind::Denied},
    {1698, Kind::Denied},     {1130, Kind::Denied},   {1524, Kind::Denied},   {1044, Kind::NoDatabase},
    {1049, Kind::NoDatabase}, {1142, Kind::NoRight},  {1143, Kind::NoRight},  {1227, Kind::NoRight},
    {1370, Kind::NoRight},    {1290, Kind::ReadOnly}, {1836, Kind::ReadOnly}, {1792, Kind::ReadOnly},
    {1021, Kind::Full},       {1114, Kind::Full},     {3, Kind::Full},        {1030, Kind::Full},
    {1040, Kind::Busy},       {1203, Kind::Busy},     {1226, Kind::Busy},     {1047, Kind::Busy},
    {1213, Kind::Conflict},   {1205, Kind::Conflict}, {1020, Kind::Conflict}, {1264, Kind::Value},
    {1366, Kind::Value},      {1406, Kind::Value},    {1265, Kind::Value},    {1292, Kind::Value},
    {1267, Kind::Value},      {1270, Kind::Value},    {1271, Kind::Value},    {3854, Kind::Value},
    {3988, Kind::Value},      {1146, Kind::Schema},   {1054, Kind::Schema},   {3101, Kind::Conflict},
    {1412, Kind::Conflict},
};

std::optional<Kind> kindOf(int number)
{
    for (const KnownError &row : kKnown) {
        if (row.number == number)
            return row.kind;
    }
    return std::nullopt;
}

QString remedy(Kind kind, const BackendAddress &b)
{
    switch (kind) {
    case Kind::Refused:
        return QStringLiteral("nothing responds there; start the server, or correct MySQLOrchestratorHost and "
                              "MySQLOrchestratorPort");
    case Kind::Silent: return QStringLiteral("no response in time; see whether the server hangs");
    case Kind::Unknown: return QStringLiteral("the host name is not known; correct MySQLOrchestratorHost");
    case Kind::Denied:
        return QStringLiteral("the server does not let user '%1' in from here; correct MySQLOrchestratorUser and "
                              "MySQLOrchestratorPassword, or create the user")
            .arg(b.user);
    case Kind::NoDatabase:
        return QStringLiteral("database %1 does not exist or user '%2' may not use it; as an administrator: CREATE "
                              "DATABASE %1; GRANT ALL ON %1.* TO that user")
            .arg(b.database, b.user);
    case Kind::NoRight:
        return QStringLiteral("user '%2' lacks a privilege; as an administrator: GRANT ALL ON %1.* TO that user")
            .arg(b.database, b.user);
    case Kind::ReadOnly:
        return QStringLiteral("the server is read-only; make it writable, or name the writable one in "
                              "MySQLOrchestratorHost")
            + (b.rejectReadOnly
                   ? QString()
                   : QStringLiteral("; behind a proxy, set MySQLOrchestratorRejectReadOnly so that Baton reconnects"));
    case Kind::Full: return QStringLiteral("its disk or table space is full; free some space");
    case Kind::Busy: return QStringLiteral("the server takes no more work at the moment");
    case Kind::Conflict: return QStringLiteral("other transactions were in the way too often; it may be tried again");
    case Kind::Lost: return QStringLiteral("the connection was lost; see whether the server was restarted or hangs");
    case Kind::Tls: return QStringLiteral("the encrypted connection broke; see whether the server was restarted");
    case Kind::Value: return QStringLiteral("a value does not fit its column");
    case Kind::Schema:
        return QStringLiteral("the schema is not Baton's; unset SkipOrchestratorDatabaseUpdate so that Baton completes "
                              "it");
    }
    return {};
}

/// `Data too long for column 'owner' at row 1` is about a text that a person typed: the column helps, the statement does not.
QString columnTooShort(int number, const QString &text)
{
    constexpr int kTooLong = 1406;
    return number == kTooLong ? text.section(u'\'', 1, 1) : QString();
}

/// Group Replication reports a transaction that it has rolled back for another member's as 1180, "Got error 149 … during COMMIT".
/// With other engine errors 1180 does not say whether the commit took place.
int underlyingError(int number, const QString &text)
{
    constexpr int kDuringCommit = 1180;
    constexpr int kDeadlock = 1213;
    return number == kDuringCommit && text.contains(u" 149 ") ? kDeadlock : number;
}

} // namespace

Error backendError(const BackendAddress &backend, const QString &doing, int number, const QString &text)
{
    if (const QString column = columnTooShort(number, text); !column.isEmpty())
        return {ErrorCode::InvalidArgument,
                QStringLiteral("the text given as %1 is longer than the backend can store; shorten it").arg(column),
                number};
    const int native = underlyingError(number, text);
    const std::optional<Kind> kind = kindOf(native);
    const QString said = QStringLiteral("%1: %2").arg(number).arg(text.trimmed());
    QString message = QStringLiteral("%1: %2 failed").arg(backend.toString(), doing);
    const QString what = kind ? remedy(*kind, backend)
            + tlsHint(number, text, QStringLiteral("MySQLOrchestrator"), backend.tls ? &*backend.tls : nullptr)
                              : QString();
    message += kind ? QStringLiteral(": %1 (%2)").arg(what, said) : QStringLiteral(": ") + said;
    return {kind == Kind::Value ? ErrorCode::InvalidArgument : ErrorCode::Storage, message, native};
}

bool isBackendConflict(int number)
{
    return kindOf(number) == Kind::Conflict;
}

bool isBackendLost(int number)
{
    const std::optional<Kind> kind = kindOf(number);
    // 2000 to 2999 are the connector's own: after any of them, bytes that still arrive cannot be matched to a question.
    return kind == Kind::Lost || (number >= 2000 && number < 3000);
}

bool isLockRefused(int number)
{
    return number == 1105 || number == 1235;
}

bool isMadeAlready(int number)
{
    return number == 1050 || number == 1060 || number == 1061 || number == 1062;
}

bool isBackendReadOnly(int number)
{
    return kindOf(number) == Kind::ReadOnly;
}

} // namespace baton
