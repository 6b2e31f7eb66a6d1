// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/reading/textfile.h"

#include <QFile>
#include <QStringDecoder>

namespace baton {
namespace {

QString withPlainLineEnds(QString text)
{
    return text.replace(QStringLiteral("\r\n"), QStringLiteral("\n")).replace(u'\r', u'\n');
}

/// Bytes of the character that begins `rest`; 0 when that is not UTF-8.
qsizetype lengthOfCharacter(QByteArrayView rest)
{
    for (qsizetype length = 1; length <= std::min<qsizetype>(4, rest.size()); ++length) {
        if (rest.first(length).isValidUtf8())
            return length;
    }
    return 0;
}

/// Takes only bytes that are not UTF-8 for Windows-1252, so that one old comment in a UTF-8 file does not change the passwords in
/// it.
TextFile decodeMixed(const QByteArray &bytes)
{
    TextFile file;
    QStringDecoder western("windows-1252");
    QByteArray whole;
    for (qsizetype at = 0; at < bytes.size();) {
        const qsizetype length = lengthOfCharacter(QByteArrayView(bytes).sliced(at));
        if (length == 0) {
            if (file.warning.isEmpty())
                file.warning = QStringLiteral("%1: is not UTF-8 and was read as Windows-1252; save it as UTF-8")
                                   .arg(withPlainLineEnds(QString::fromUtf8(whole)).count(u'\n') + 1);
            const QByteArray odd = bytes.sliced(at, 1);
            whole += (western.isValid() ? QString(western(odd)) : QString::fromLatin1(odd)).toUtf8();
        }
        whole += bytes.sliced(at, length);
        at += std::max<qsizetype>(1, length);
    }
    file.text = QStringDecoder(QStringDecoder::Utf8)(whole); // drops a byte order mark
    return file;
}

} // namespace

TextFile TextFile::decode(const QByteArray &bytes, char16_t first)
{
    TextFile file;
    QStringDecoder decoder(QStringConverter::encodingForData(bytes, first).value_or(QStringConverter::Utf8));
    file.text = decoder(bytes);
    if (decoder.hasError())
        file = decodeMixed(bytes);
    while (file.text.endsWith(QChar(0x1a))) // how DOS ended its texts
        file.text.chop(1);
    file.text = withPlainLineEnds(file.text);
    return file;
}

Result<QByteArray> readSmallFile(const QString &path)
{
    constexpr qint64 kMostBytes = 1 << 20;
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::NotFound, QStringLiteral("cannot be read: %1").arg(file.errorString())};
    const QByteArray bytes = file.read(kMostBytes + 1); // pipes and devices have no size
    if (bytes.size() > kMostBytes)
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("is larger than the limit of 1 MiB; check that it is the right file")};
    return bytes;
}

} // namespace baton
