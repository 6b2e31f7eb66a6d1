// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/credentials.h"

#include "server/config/reading/textfile.h"

namespace baton {
namespace {

Error wrong(int line, const QString &text)
{
    return {ErrorCode::InvalidArgument, QStringLiteral("line %1: %2").arg(line).arg(text)};
}

/// A value without its quotes, escapes and comment.
Result<QString> plainValue(const QString &raw, int line, QStringList &warnings)
{
    QString value;
    bool quoted = false;
    qsizetype firm = 0; // everything before this was quoted and is not trimmed
    for (qsizetype i = 0; i < raw.size(); ++i) {
        const QChar c = raw.at(i);
        if (c == u'"') {
            quoted = !quoted;
            firm = value.size();
        } else if (c == u'\\' && i + 1 < raw.size() && (raw.at(i + 1) == u'"' || raw.at(i + 1) == u'\\')) {
            value += raw.at(++i);
            firm = value.size();
        } else if (!quoted && (c == u'#' || c == u';')) {
            if (i > 0 && !raw.at(i - 1).isSpace())
                warnings.append(
                    QStringLiteral(
                        "%1: what follows '%2' is a comment; if it belongs to the value, put that into double quotes")
                        .arg(line)
                        .arg(c));
            break;
        } else {
            value += c;
        }
    }
    if (quoted)
        return wrong(line, QStringLiteral("a quoted value does not end; close it with '\"'"));
    while (value.size() > firm && value.back().isSpace())
        value.chop(1);
    return value;
}

} // namespace

/// Messages never quote the file, because any part of it may belong to the password.
Result<Credentials> parseCredentials(const QString &text)
{
    Credentials credentials;
    bool inClient = false;
    int line = 0;
    for (const QString &full : text.split(u'\n')) {
        ++line;
        QString trimmed = full.trimmed();
        if (trimmed.startsWith(u'[') && trimmed.contains(u']')) {
            inClient = trimmed.section(u']', 0, 0).mid(1).trimmed().compare(u"client", Qt::CaseInsensitive) == 0;
            if (!inClient)
                return wrong(line, QStringLiteral("only section [client] is allowed"));
            trimmed = trimmed.section(u']', 1).trimmed(); // a variable may follow on the same line
        }
        if (trimmed.isEmpty() || trimmed.startsWith(u'#') || trimmed.startsWith(u';'))
            continue;
        if (trimmed.startsWith(u'['))
            return wrong(line, QStringLiteral("a section's name does not end; close it with ']'"));
        const QString name = trimmed.section(u'=', 0, 0).trimmed();
        if (!inClient)
            return wrong(line, QStringLiteral("is outside section [client], which must come first"));
        QString *target = name.compare(u"user", Qt::CaseInsensitive) == 0 ? &credentials.user
            : name.compare(u"password", Qt::CaseInsensitive) == 0         ? &credentials.password
                                                                          : nullptr;
        if (!target || !trimmed.contains(u'='))
            return wrong(line, QStringLiteral("only user = … and password = … are allowed"));
        BATON_TRY(value, plainValue(trimmed.section(u'=', 1).trimmed(), line, credentials.warnings));
        if (QStringView(u"'\u201c\u201d\u201e\u2018\u2019").contains(value.left(1)) && !value.isEmpty())
            credentials.warnings.append(
                QStringLiteral("%1: the value begins with a quote that is taken as a part of it; write '\"'")
                    .arg(line));
        *target = value;
    }
    return credentials;
}

Result<Credentials> readCredentials(const QString &file)
{
    const Result<QByteArray> bytes = readSmallFile(file);
    if (!bytes.ok())
        return Error{bytes.error().code, file + u' ' + bytes.error().message};
    const TextFile text = TextFile::decode(*bytes, u'[');
    const auto parsed = parseCredentials(text.text);
    if (parsed.ok() && parsed->user.isEmpty() && parsed->password.isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("%1 names neither a user nor a password").arg(file)};
    if (!parsed.ok())
        return parsed.error().within(file);
    Credentials credentials = *parsed;
    if (!text.warning.isEmpty())
        credentials.warnings.prepend(text.warning);
    return credentials;
}

} // namespace baton
