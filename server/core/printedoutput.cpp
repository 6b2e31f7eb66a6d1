// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/printedoutput.h"

#include "model/text/printable.h"

#include <cerrno>

namespace baton {

qint64 PrintedOutput::writeData(const char *data, qint64 size)
{
    const QByteArray text = printableLines(QString::fromUtf8(data, size)).toUtf8();
    const bool written = std::fwrite(text.constData(), 1, size_t(text.size()), m_file) == size_t(text.size())
        && std::fflush(m_file) == 0;
    if (!written)
        setErrorString(qt_error_string(errno));
    return written ? size : -1;
}

} // namespace baton
