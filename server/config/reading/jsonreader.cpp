// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/reading/jsonreader.h"

#include "server/config/checks/shownvalue.h"
#include "server/config/keys/settingsrows.h"
#include "server/config/reading/textfile.h"

#include <QHash>
#include <QRegularExpression>

namespace baton {
namespace {

constexpr int kDeepest = 64;
constexpr int kMostKeys = 20'000;
constexpr int kMostMistakes = 100;

/// One pass over the text; the first error ends it, unless they are collected.
class Reader
{
public:
    Reader(const QString &text, QList<JsonMistake> *mistakes) : m_text(text), m_mistakes(mistakes) {}

    Result<JsonNode> value(int depth)
    {
        skipSpace();
        if (depth > kDeepest)
            return fail(QStringLiteral("values are nested more than %1 deep").arg(kDeepest));
        JsonNode node;
        node.line = m_line;
        if (atEnd())
            return fail(QStringLiteral("expected a value, found the end of the file"));
        switch (peek().unicode()) {
        case u'{': return object(node, depth);
        case u'[': return array(node, depth);
        case u'"': node.kind = JsonNode::Kind::String; return string(node);
        default: return peek() == u'-' || peek().isDigit() ? number(node) : word(node);
        }
    }

    /// Something but blanks behind the value that was read; its line, or 0.
    int lineOfRest()
    {
        skipSpace();
        while (!atEnd() && (peek() == QChar(0x1a) || peek() == QChar(0))) { // ends files of old editors
            ++m_at;
            skipSpace();
        }
        return atEnd() ? 0 : m_line;
    }

private:
    bool atEnd() const { return m_at >= m_text.size(); }
    QChar peek() const { return atEnd() ? QChar() : m_text.at(m_at); }
    Error fail(const QString &what) const
    {
        return {ErrorCode::InvalidArgument, QStringLiteral("%1: %2").arg(m_line).arg(what)};
    }
    /// What stands here, for a message. After a missing or surplus quote, any text may be a part of a password: only JSON's own
    /// signs are quoted.
    QString found() const
    {
        if (atEnd())
            return QStringLiteral("the end of the file");
        const bool typographic = QStringView(u"\u201c\u201d\u201e\u2018\u2019").contains(peek());
        if (m_isSecret || (!typographic && !QStringView(u"{}[]:,\"'.").contains(peek())))
            return QStringLiteral("something else");
        return QStringLiteral("'%1'%2").arg(peek()).arg(
            typographic ? QStringLiteral(", a typographic quote; write '\"'") : QString());
    }
    static QString keyText(const QString &key)
    {
        if (findSetting(key))
            return QStringLiteral("\"%1\"").arg(key);
        const SettingRow *begins = settingInFront(key);
        return begins ? QStringLiteral("a key that begins with %1").arg(begins->name()) : QStringLiteral("a key");
    }
    /// Skips a comment: to the end of the line, or behind the two characters that close it.
    void skipComment(QStringView end)
    {
        qsizetype to = m_text.indexOf(end, m_at);
        to = to < 0 ? m_text.size() : to + (end == u"\n" ? 0 : end.size());
        m_line += int(QStringView(m_text).mid(m_at, to - m_at).count(u'\n'));
        m_at = to;
    }
    /// Published examples hold comments, and what is copied from web pages holds spaces of other kinds.
    void skipSpace()
    {
        while (!atEnd()) {
            const QStringView rest = QStringView(m_text).mid(m_at, 2);
            if (rest == u"//" || rest.startsWith(u'#')) {
                skipComment(u"\n");
            } else if (rest == u"/*") {
                skipComment(u"*/");
            } else if (peek().isSpace() || peek() == QChar::ByteOrderMark || peek() == QChar(0x200b)) {
                m_line += peek() == u'\n';
                ++m_at;
            } else {
                return;
            }
        }
    }
    bool take(QChar expected)
    {
        skipSpace();
        if (atEnd() || peek() != expected)
            return false;
        ++m_at;
        return true;
    }

    Result<JsonNode> object(JsonNode node, int depth)
    {
        node.kind = JsonNode::Kind::Object;
        ++m_at;
        if (take(u'}'))
            return node;
        while (true) {
            QString key;
            const Result<bool> more = member(node, key, depth);
            if (more.ok() && !*more)
                return node;
            if (more.ok())
                continue;
            if (!m_mistakes || depth > 1 || m_keys > kMostKeys || m_mistakes->size() == kMostMistakes)
                return more.error();
            m_mistakes->append({key, more.error()});
            if (!goOn())
                return node;
        }
    }

    /// One member, and whether another one follows; `key` as soon as that is known.
    Result<bool> member(JsonNode &node, QString &key, int depth)
    {
        skipSpace();
        if (peek() == u'}' && !node.members.isEmpty()) // after the last comma
            return !take(u'}');
        if (++m_keys > kMostKeys)
            return fail(
                QStringLiteral("has more than the limit of %1 keys; check that it is the right file").arg(kMostKeys));
        m_isSecret = false;
        if (peek() != u'"')
            return fail(QStringLiteral("expected a key in double quotes, found %1").arg(found())
                        + (QStringView(m_text).sliced(m_at).startsWith(u"...") ? QStringLiteral("; take the '...' out")
                                                                               : QString()));
        BATON_TRY(name, string({}));
        static const QRegularExpression secret(QStringLiteral("password|passphrase|secret|token|credential|webhookurl"),
                                               QRegularExpression::CaseInsensitiveOption);
        m_isSecret = name.text.contains(secret);
        if (!take(u':'))
            return fail(QStringLiteral("expected ':' after %1, found %2").arg(keyText(name.text), found()));
        key = name.text;
        BATON_TRY(content, value(depth + 1));
        node.members.append({key, std::move(content)});
        if (take(u','))
            return true;
        if (take(u'}'))
            return false;
        return fail(QStringLiteral("expected ',' or '}' after the value of %1, found %2").arg(keyText(key), found()));
    }

    /// Behind a mistake: at the next line that begins with a known key; false when there is none.
    bool goOn()
    {
        static const QRegularExpression line(QStringLiteral("^[ \\t]*(?=\"(\\w+)\"[ \\t]*:)"),
                                             QRegularExpression::MultilineOption);
        const qsizetype begin = m_text.lastIndexOf(u'\n', m_at - 1) + 1;
        for (auto found = line.globalMatch(m_text, begin); found.hasNext();) {
            const QRegularExpressionMatch match = found.next();
            if (match.capturedEnd() < m_at || !findSetting(match.captured(1)))
                continue;
            m_line += int(QStringView(m_text).mid(m_at, match.capturedEnd() - m_at).count(u'\n'));
            m_at = match.capturedEnd();
            return true;
        }
        return false;
    }

    Result<JsonNode> array(JsonNode node, int depth)
    {
        node.kind = JsonNode::Kind::Array;
        ++m_at;
        if (take(u']'))
            return node;
        do {
            skipSpace();
            if (peek() == u']' && !node.items.isEmpty())
                break;
            BATON_TRY(item, value(depth + 1));
            node.items.append(std::move(item));
        } while (take(u','));
        if (!take(u']'))
            return fail(QStringLiteral("expected ',' or ']' in an array, found %1").arg(found()));
        return node;
    }

    Result<JsonNode> string(JsonNode node)
    {
        ++m_at;
        while (!atEnd() && peek() != u'"') {
            if (peek().unicode() < 0x20)
                return fail(QStringLiteral("a string does not end on its line; close it with '\"'"));
            if (peek() != u'\\') {
                node.text += m_text.at(m_at++);
                continue;
            }
            if (++m_at == m_text.size())
                break;
            BATON_TRY(c, escaped());
            node.text += c;
        }
        if (atEnd())
            return fail(QStringLiteral("expected '\"' at the end of a string, found the end of the file"));
        ++m_at;
        return node;
    }

    Result<QChar> escaped()
    {
        static const QString names = QStringLiteral("\"\\/bfnrt");
        static const QString meanings = QStringLiteral("\"\\/\b\f\n\r\t");
        const QChar c = peek();
        ++m_at;
        if (const qsizetype index = names.indexOf(c); index >= 0)
            return meanings.at(index);
        if (c != u'u')
            return fail(QStringLiteral("a '\\' begins no escape sequence here; write a backslash as '\\\\'"));
        bool ok = false;
        const ushort code = m_text.mid(m_at, 4).toUShort(&ok, 16);
        if (!ok || m_at + 4 > m_text.size())
            return fail(QStringLiteral("expected four hexadecimal digits after '\\u'"));
        m_at += 4;
        return QChar(code);
    }

    Result<JsonNode> number(JsonNode node)
    {
        node.kind = JsonNode::Kind::Number;
        const qsizetype start = m_at;
        while (!atEnd() && (peek().isDigit() || QStringView(u"+-.eE").contains(peek())))
            ++m_at;
        node.text = m_text.mid(start, m_at - start);
        bool ok = false;
        (void)node.text.toDouble(&ok);
        return ok ? Result<JsonNode>(node)
                  : fail(QStringLiteral("expected a number; anything else needs double quotes"));
    }

    Result<JsonNode> word(JsonNode node)
    {
        const qsizetype start = m_at;
        while (!atEnd() && peek().isLetterOrNumber())
            ++m_at;
        const QString text = m_text.mid(start, m_at - start);
        if (text == u"null")
            return node;
        node.kind = JsonNode::Kind::Bool;
        node.boolean = text == u"true";
        if (node.boolean || text == u"false")
            return node;
        if (text.isEmpty())
            return fail(QStringLiteral("expected a value, found %1").arg(found()));
        const QString meant = m_isSecret ? QString() : meantWord(text);
        return fail(meant.isEmpty() ? QStringLiteral("expected a value, found a word; strings need double quotes")
                                    : QStringLiteral("expected a value, found %1; write %2").arg(text, meant));
    }

    /// The JSON word that was meant by one of Python, YAML or plain English; empty for any other.
    static QString meantWord(const QString &text)
    {
        static const QHash<QString, QString> words = {
            {QStringLiteral("true"), QStringLiteral("true")}, {QStringLiteral("yes"), QStringLiteral("true")},
            {QStringLiteral("on"), QStringLiteral("true")},   {QStringLiteral("false"), QStringLiteral("false")},
            {QStringLiteral("no"), QStringLiteral("false")},  {QStringLiteral("off"), QStringLiteral("false")},
            {QStringLiteral("null"), QStringLiteral("null")}, {QStringLiteral("none"), QStringLiteral("null")},
            {QStringLiteral("nil"), QStringLiteral("null")}};
        return words.value(text.toLower());
    }

    const QString &m_text;
    QList<JsonMistake> *const m_mistakes; ///< null: the first one ends it
    qsizetype m_at = 0;
    int m_line = 1;
    int m_keys = 0;          ///< at all depths
    bool m_isSecret = false; ///< whether the newest key is that of a secret
};

} // namespace

QString JsonNode::shown() const
{
    switch (kind) {
    case Kind::Null: return QStringLiteral("null");
    case Kind::Bool: return boolean ? QStringLiteral("true") : QStringLiteral("false");
    case Kind::Number: return text;
    case Kind::String: {
        const QString safe = shownValue(text); // before it is cut off in the middle of a password
        return QStringLiteral("\"%1\"").arg(safe.size() <= 40 ? safe : safe.left(39) + QStringLiteral("…"));
    }
    case Kind::Array: return QStringLiteral("an array");
    case Kind::Object: return QStringLiteral("an object");
    }
    return {};
}

Result<JsonNode> readJson(const QByteArray &bytes, QString *warning, QList<JsonMistake> *mistakes)
{
    const TextFile file = TextFile::decode(bytes, u'{');
    Reader reader(file.text, mistakes);
    const auto node = reader.value(1);
    if (warning)
        *warning = file.warning;
    const bool isWhole = node.ok() && (!mistakes || mistakes->isEmpty());
    if (const int rest = isWhole ? reader.lineOfRest() : 0; warning && warning->isEmpty() && rest > 0)
        *warning = QStringLiteral("%1: text after the closing '}' is ignored; put everything into one { }").arg(rest);
    return node;
}

} // namespace baton
