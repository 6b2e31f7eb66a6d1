// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/sql/sqltext.h"

namespace baton {
namespace {

QByteArray quoted(const QByteArray &text)
{
    QByteArray result;
    result.reserve(text.size() + 8);
    result += '\'';
    for (const char c : text) {
        switch (c) {
        case '\0': result += "\\0"; break;
        case '\n': result += "\\n"; break;
        case '\r': result += "\\r"; break;
        case '\x1a': result += "\\Z"; break; // ends a text on some clients of the binary log
        case '\\':
        case '\'':
            result += '\\';
            result += c;
            break;
        default: result += c;
        }
    }
    return result += '\'';
}

} // namespace

QString sqlSummary(const QString &sql)
{
    const QString words = sql.simplified();
    return words.size() <= 60 ? words : words.left(57) + QStringLiteral("…");
}

QByteArray mysqlLiteral(const QVariant &value)
{
    // A null text is NULL, as it is for SQLite.
    const bool isText = value.typeId() == QMetaType::QString;
    if (value.isNull() || (isText && value.toString().isNull()))
        return "NULL";
    switch (value.typeId()) {
    case QMetaType::Bool: return value.toBool() ? "1" : "0";
    case QMetaType::Int:
    case QMetaType::Short:
    case QMetaType::Long:
    case QMetaType::LongLong: return QByteArray::number(value.toLongLong());
    case QMetaType::UInt:
    case QMetaType::UShort:
    case QMetaType::ULong:
    case QMetaType::ULongLong: return QByteArray::number(value.toULongLong());
    case QMetaType::Float:
    case QMetaType::Double: return QByteArray::number(value.toDouble(), 'g', 17);
    case QMetaType::QByteArray: return "x'" + value.toByteArray().toHex() + '\'';
    default: return quoted(value.toString().toUtf8());
    }
}

Result<QByteArray> withLiterals(const QString &sql, const Binds &binds)
{
    const QByteArray text = sql.toUtf8();
    QByteArray result;
    result.reserve(text.size() + binds.size() * 16);
    qsizetype used = 0;
    char quote = '\0';
    for (const char c : text) {
        if (quote != '\0') {
            quote = c == quote ? '\0' : quote;
        } else if (c == '\'' || c == '"' || c == '`') {
            quote = c;
        } else if (c == '?') {
            if (used < binds.size())
                result += mysqlLiteral(binds.at(used));
            ++used;
            continue;
        }
        result += c;
    }
    if (used != binds.size())
        return Error{
            ErrorCode::Internal,
            QStringLiteral("%1: %2 placeholders and %3 values").arg(sqlSummary(sql)).arg(used).arg(binds.size())};
    return result;
}

QString microsecondsNow(Engine engine)
{
    return engine == Engine::Sqlite ? QStringLiteral("cast(strftime('%s', 'now') as integer) * 1000000")
                                    : QStringLiteral("unix_timestamp() * 1000000");
}

} // namespace baton
