// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

namespace baton {

/// Replaces %1 to %9. Unlike with QString::arg(), an argument may have a %1 itself, and the pattern need not use all arguments.
template<typename Texts = QStringList>
QString withArguments(QStringView pattern, const Texts &args)
{
    QString text;
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        if (pattern[i] == u'%' && i + 1 < pattern.size() && pattern[i + 1].isDigit())
            text += args.value(pattern[++i].digitValue() - 1);
        else
            text += pattern[i];
    }
    return text;
}

} // namespace baton
