// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/resultset.h"

#include <QVarLengthArray>
#include <algorithm>
#include <array>
#include <mutex>

namespace baton {

bool isOn(QByteArrayView value)
{
    constexpr std::array kOn{"1", "ON", "YES", "TRUE", "NO_LOCK", "NO_LOCK_NO_ADMIN"};
    return std::any_of(kOn.cbegin(), kOn.cend(),
                       [value](const char *word) { return value.compare(word, Qt::CaseInsensitive) == 0; });
}

ResultSet::Columns::Columns(const QStringList &names)
{
    for (qsizetype i = 0; i < names.size(); ++i)
        m_index.insert_or_assign(names.at(i), i);
    if (const auto name = find(u"Variable_name"), value = find(u"Value"); name && value)
        m_nameAndValue = {*name, *value};
}

ResultSet::ResultSet(const QStringList &columns, const QList<Row> &rows)
    : m_columns(std::make_shared<const Columns>(columns))
    , m_width(columns.size())
{
    for (const Row &row : rows) {
        for (qsizetype i = 0; i < m_width; ++i) {
            if (i < row.size() && row.at(i))
                m_cells.add(row.at(i)->toUtf8());
            else
                m_cells.addNull();
        }
    }
}

void ResultSet::update(QString &text, const ColumnName &column, qsizetype row) const
{
    const QByteArrayView now = view(row, column).value_or(QByteArrayView());
    if (text.size() != now.size() || QAnyStringView(QUtf8StringView(now.data(), now.size())) != text)
        text = QString::fromUtf8(now);
}

std::optional<QByteArrayView> ResultSet::named(QByteArrayView name) const
{
    if (!m_columns->nameAndValue()) {
        const QVarLengthArray<char16_t, 64> wide(name.cbegin(), name.cend());
        const auto column = m_columns->find(ColumnName(std::u16string_view(wide.data(), size_t(wide.size()))));
        return column && size() > 0 ? m_cells.at(size_t(*column)) : std::nullopt;
    }
    const auto [names, values] = *m_columns->nameAndValue();
    for (qsizetype row = 0, rows = size(); row < rows; ++row) {
        const auto found = m_cells.at(size_t(row * m_width + names));
        if (found && found->size() == name.size() && found->compare(name, Qt::CaseInsensitive) == 0)
            return m_cells.at(size_t(row * m_width + values));
    }
    return std::nullopt;
}

std::shared_ptr<const ResultSet::Columns> ResultSet::columnsOf(const std::string &names)
{
    static std::mutex mutex;
    static std::unordered_map<std::string, std::shared_ptr<const Columns>> known;
    constexpr size_t kMost = 500; // what operators' queries call their columns may differ each time
    const std::lock_guard lock(mutex);
    auto &columns = known[names];
    if (!columns) {
        QStringList list = QString::fromStdString(names).split(u'\n');
        list.removeLast();
        columns = std::make_shared<const Columns>(list);
        if (known.size() > kMost) {
            const auto kept = columns;
            known.clear();
            return kept;
        }
    }
    return columns;
}

} // namespace baton
