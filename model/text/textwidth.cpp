// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/textwidth.h"

#include <algorithm>
#include <array>

namespace baton {

struct Range {
    char32_t first;
    char32_t last;
};
/// Blocks whose characters are wide (Unicode Standard Annex 11, values W and F), coarsely.
constexpr std::array kWide{
    Range{0x1100, 0x115f},   Range{0x2e80, 0x303e},   Range{0x3041, 0x33ff},   Range{0x3400, 0x4dbf},
    Range{0x4e00, 0x9fff},   Range{0xa000, 0xa4cf},   Range{0xac00, 0xd7a3},   Range{0xf900, 0xfaff},
    Range{0xfe30, 0xfe6f},   Range{0xff00, 0xff60},   Range{0xffe0, 0xffe6},   Range{0x1f300, 0x1f64f},
    Range{0x1f680, 0x1f6ff}, Range{0x1f900, 0x1faff}, Range{0x20000, 0x3fffd},
};

static int widthOf(char32_t c)
{
    switch (QChar::category(c)) {
    case QChar::Mark_NonSpacing:
    case QChar::Mark_Enclosing:
    case QChar::Other_Control:
    case QChar::Other_Format: return 0;
    default: break;
    }
    const bool wide = std::any_of(kWide.cbegin(), kWide.cend(),
                                  [c](const Range &range) { return c >= range.first && c <= range.last; });
    return wide ? 2 : 1;
}

int displayWidth(QStringView text)
{
    int width = 0;
    const auto codePoints = text.toUcs4();
    for (const auto c : codePoints)
        width += widthOf(c);
    return width;
}

QString padToWidth(const QString &text, int width, bool right)
{
    const QString blanks(std::max(0, width - displayWidth(text)), u' ');
    return right ? blanks + text : text + blanks;
}

QStringList tabulate(const QList<QStringList> &rows, const QList<int> &rightAligned)
{
    QList<int> widths;
    for (const QStringList &row : rows) {
        widths.resize(std::max(widths.size(), row.size()));
        for (qsizetype column = 0; column < row.size(); ++column)
            widths[column] = std::max(widths[column], displayWidth(row.at(column)));
    }
    QStringList lines;
    for (const QStringList &row : rows) {
        QStringList cells;
        for (qsizetype column = 0; column < row.size(); ++column)
            cells << padToWidth(row.at(column), widths.at(column), rightAligned.contains(column));
        lines << cells.join(u'|');
    }
    return lines;
}

} // namespace baton
