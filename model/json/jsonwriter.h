// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QStringView>
#include <concepts>

class QJsonValue;

namespace baton {

class Phrase;

/// Writes compact UTF-8 JSON in the order of the calls: the wire's field order is part of the contract, and QJsonObject
/// would sort. `<`, `>`, `&`, U+2028 and U+2029 are escaped, as upstream's answers have them. Names must be plain ASCII.
/// The caller keeps begin and end in balance.
class JsonWriter
{
public:
    void beginObject() { open('{'); }
    void endObject() { close('}'); }
    void beginArray() { open('['); }
    void endArray() { close(']'); }

    /// The name of the value that follows.
    void name(const char *fieldName);
    /// The same for a name that is data: escaped as a text is.
    void anyName(QStringView fieldName);
    void text(QStringView value);
    void flag(bool value);
    void null();
    void real(double value);
    /// A finished piece of JSON, such as a cached fragment.
    void raw(const QByteArray &json);
    template<std::integral T>
    void number(T value)
    {
        separate();
        m_out += QByteArray::number(value);
    }

    void text(const char *fieldName, QStringView value) { name(fieldName), text(value); }
    /// As insertPhrase().
    void phrase(const char *fieldName, const Phrase &value);
    /// An object or an array.
    void json(const char *fieldName, const QJsonValue &value);
    void flag(const char *fieldName, bool value) { name(fieldName), flag(value); }
    void null(const char *fieldName) { name(fieldName), null(); }
    template<std::integral T>
    void number(const char *fieldName, T value)
    {
        name(fieldName);
        number(value);
    }

    const QByteArray &result() const { return m_out; }
    QByteArray take() { return std::move(m_out); }

private:
    void open(char bracket);
    void close(char bracket);
    void separate();
    void appendEscaped(char32_t code);

    QByteArray m_out;
    bool m_needsComma = false;
};

} // namespace baton
