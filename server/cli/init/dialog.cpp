// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/init/dialog.h"

#include <QTextStream>
#include <termios.h>
#include <unistd.h>

namespace baton::init {

using namespace Qt::StringLiterals;

constexpr char kControlC = 3;

Dialog::Dialog(QTextStream &out, int input, bool agrees)
    : m_out(out)
    , m_input(input)
    , m_isInteractive(::isatty(input) != 0)
    , m_agrees(agrees)
{
}

void Dialog::say(const QString &text) const
{
    m_out << text << Qt::endl;
}

Result<QString> Dialog::readLine(const QString &prompt) const
{
    m_out << prompt << u": "_s << Qt::flush;
    QByteArray line;
    char next = 0;
    while (::read(m_input, &next, 1) == 1 && next != kControlC) {
        if (next == '\n')
            return QString::fromUtf8(line);
        line += next;
    }
    return Error{ErrorCode::Conflict, u"Cancelled. Run the command again to continue."_s};
}

Result<QString> Dialog::ask(const QString &question, const QString &fallback) const
{
    if (!m_isInteractive)
        return fallback;
    BATON_TRY(line, readLine(fallback.isEmpty() ? question : u"%1 [%2]"_s.arg(question, fallback)));
    return line.trimmed().isEmpty() ? fallback : line.trimmed();
}

Result<QString> Dialog::askPassword(const QString &question) const
{
    if (!m_isInteractive)
        return QString();
    termios before{};
    const bool isKnown = ::tcgetattr(m_input, &before) == 0;
    // Ctrl+C ends the line instead of the process, which would leave the terminal without echo.
    termios hidden = before;
    hidden.c_lflag &= ~tcflag_t(ECHO | ISIG);
    hidden.c_cc[VEOL] = kControlC;
    if (!isKnown || ::tcsetattr(m_input, TCSAFLUSH, &hidden) != 0)
        return Error{ErrorCode::LocalFault,
                     u"This terminal cannot hide a password. Use -admin-password-file or -password-file."_s};
    Result<QString> line = readLine(question);
    ::tcsetattr(m_input, TCSANOW, &before);
    say({});
    return line;
}

Result<bool> Dialog::askYesNo(const QString &question, bool fallback) const
{
    for (;;) {
        BATON_TRY(reply, ask(question + u" (yes/no)"_s, fallback ? u"yes"_s : u"no"_s));
        if (u"yes"_s.startsWith(reply, Qt::CaseInsensitive))
            return true;
        if (u"no"_s.startsWith(reply, Qt::CaseInsensitive))
            return false;
    }
}

Status Dialog::confirm(const QString &question) const
{
    if (m_agrees)
        return Done{};
    BATON_TRY(agreed, askYesNo(question, false));
    if (agreed)
        return Done{};
    return Error{ErrorCode::Conflict,
                 m_isInteractive ? u"Stopped without this change. Run baton init again to continue."_s
                                 : u"Stopped without this change. Add -yes to make it."_s};
}

} // namespace baton::init
