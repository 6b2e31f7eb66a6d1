// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

class QTextStream;

namespace baton::init {

/// The conversation with the user. Without a terminal, each question gets its default. Ctrl+D makes a question fail.
class Dialog
{
public:
    /// `input` is a file descriptor, and is read only if it is a terminal. `agrees`: -yes was given.
    Dialog(QTextStream &out, int input, bool agrees);

    bool isInteractive() const { return m_isInteractive; }
    void say(const QString &text) const;
    Result<QString> ask(const QString &question, const QString &fallback) const;
    /// Neither echoed nor trimmed.
    Result<QString> askPassword(const QString &question) const;
    Result<bool> askYesNo(const QString &question, bool fallback) const;
    /// Fails unless the user agrees, here or by -yes.
    Status confirm(const QString &question) const;

private:
    Result<QString> readLine(const QString &prompt) const;

    QTextStream &m_out;
    int m_input;
    bool m_isInteractive;
    bool m_agrees;
};

} // namespace baton::init
