// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <string>
#include <vector>

namespace baton {

/// A result set while it is read: row by row, each cell as the server wrote it.
class ServerRows
{
public:
    ServerRows() = default;
    virtual ~ServerRows() = default;
    Q_DISABLE_COPY_MOVE(ServerRows)

    int width() const { return int(m_nameEnds.size()); }
    QByteArrayView name(int column) const
    {
        const size_t begin = column == 0 ? 0 : m_nameEnds[size_t(column) - 1] + 1;
        return std::string_view(m_names).substr(begin, m_nameEnds[size_t(column)] - begin);
    }
    /// The names of all columns, each followed by a line feed.
    const std::string &names() const { return m_names; }
    /// Goes on to the next row, at first to the first one. False when there is none.
    virtual bool next() = 0;
    /// Of the current row. Its data are null for NULL.
    virtual QByteArrayView cell(int column) const = 0;
    /// After next() has returned false: whether that was the last row, and not the end of a broken connection.
    virtual bool areWhole() const = 0;

protected:
    void addColumn(QByteArrayView name)
    {
        m_names.append(name.data(), size_t(name.size()));
        m_nameEnds.push_back(m_names.size());
        m_names.push_back('\n');
    }
    void clearColumns()
    {
        m_names.clear();
        m_nameEnds.clear();
    }

private:
    std::string m_names;
    std::vector<size_t> m_nameEnds;
};

} // namespace baton
