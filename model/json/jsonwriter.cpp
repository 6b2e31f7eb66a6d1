// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/jsonwriter.h"

#include "model/base/phrasejson.h"

#include <QJsonDocument>
#include <QLocale>
#include <cmath>

namespace baton {

void JsonWriter::separate()
{
    if (m_needsComma)
        m_out += ',';
    m_needsComma = true;
}

void JsonWriter::open(char bracket)
{
    separate();
    m_out += bracket;
    m_needsComma = false;
}

void JsonWriter::close(char bracket)
{
    m_out += bracket;
    m_needsComma = true;
}

void JsonWriter::name(const char *fieldName)
{
    separate();
    m_out += '"';
    m_out += fieldName;
    m_out += "\":";
    m_needsComma = false;
}

void JsonWriter::anyName(QStringView fieldName)
{
    text(fieldName);
    m_out += ':';
    m_needsComma = false;
}

void JsonWriter::phrase(const char *fieldName, const Phrase &value)
{
    text(fieldName, value);
    if (const QJsonValue coded = phraseJson(value); coded.isObject())
        json((QByteArray(fieldName) + "Phrase").constData(), coded);
}

void JsonWriter::json(const char *fieldName, const QJsonValue &value)
{
    const QJsonDocument document = value.isArray() ? QJsonDocument(value.toArray()) : QJsonDocument(value.toObject());
    name(fieldName);
    raw(document.toJson(QJsonDocument::Compact)
            .replace('<', "\\u003c")
            .replace('>', "\\u003e")
            .replace('&', "\\u0026"));
}

void JsonWriter::appendEscaped(char32_t code)
{
    static constexpr char kDigits[] = "0123456789abcdef";
    m_out += "\\u";
    for (int shift = 12; shift >= 0; shift -= 4)
        m_out += kDigits[(code >> shift) & 0xf];
}

void JsonWriter::text(QStringView value)
{
    separate();
    m_out += '"';
    // Bytes of multi-byte characters are above 0x7f and pass as they are; lone surrogates become a question mark.
    const QByteArray utf8 = value.toUtf8();
    for (qsizetype i = 0; i < utf8.size(); ++i) {
        const char c = utf8.at(i);
        const auto byte = static_cast<unsigned char>(c);
        if (c == '"' || c == '\\') {
            m_out += '\\';
            m_out += c;
        } else if (c == '\n') {
            m_out += "\\n";
        } else if (c == '\r') {
            m_out += "\\r";
        } else if (c == '\t') {
            m_out += "\\t";
        } else if (byte < 0x20 || c == '<' || c == '>' || c == '&') {
            appendEscaped(byte);
        } else if (byte == 0xe2 && i + 2 < utf8.size() && utf8.at(i + 1) == '\x80'
                   && (utf8.at(i + 2) == '\xa8' || utf8.at(i + 2) == '\xa9')) {
            appendEscaped(utf8.at(i + 2) == '\xa8' ? U'\u2028' : U'\u2029');
            i += 2;
        } else {
            m_out += c;
        }
    }
    m_out += '"';
}

void JsonWriter::flag(bool value)
{
    separate();
    m_out += value ? "true" : "false";
}

void JsonWriter::null()
{
    separate();
    m_out += "null";
}

void JsonWriter::real(double value)
{
    separate();
    // JSON has no infinities.
    m_out += std::isfinite(value) ? QByteArray::number(value, 'g', QLocale::FloatingPointShortest) : QByteArray("0");
}

void JsonWriter::raw(const QByteArray &json)
{
    separate();
    m_out += json;
}

} // namespace baton
