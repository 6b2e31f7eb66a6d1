// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QList>
#include <QStringList>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace baton {

/// Whether a flag is on. Servers tell some as a number and some as a word, and that changes from version to version: MariaDB 12 says
/// OFF, ON, NO_LOCK or NO_LOCK_NO_ADMIN of read_only, and each but the first means read-only (manual, "read_only"). DISABLED is off.
bool isOn(QByteArrayView value);

/// What a column is called, without regard to case. A literal is hashed when it is compiled.
class ColumnName
{
public:
    template<size_t size>
    consteval ColumnName(const char16_t (&name)[size]) : ColumnName(std::u16string_view(name, size - 1))
    {
    }
    ColumnName(const QString &name) : ColumnName(std::u16string_view(QStringView(name).utf16(), size_t(name.size()))) {}
    constexpr explicit ColumnName(std::u16string_view name) : m_text(name)
    {
        for (const char16_t code : name) {
            const bool upper = code >= u'A' && code <= u'Z';
            // Nearly all names are ASCII; any other characters share one code.
            m_hash = (m_hash ^ (code < 128 ? size_t(upper ? code + 32 : code) : 128U)) * 1099511628211U;
        }
    }

    size_t hash() const { return m_hash; }
    bool is(QStringView other) const
    {
        const QStringView text(m_text.data(), qsizetype(m_text.size()));
        return other == text || other.compare(text, Qt::CaseInsensitive) == 0;
    }

private:
    std::u16string_view m_text;
    size_t m_hash = 14695981039346656037U;
};

/// One result set. Cells stay UTF-8 as received and are converted when they are read, because most never are.
class ResultSet
{
public:
    using Row = QList<std::optional<QString>>; ///< nothing = NULL

    /// Where each column is.
    class Columns
    {
    public:
        explicit Columns(const QStringList &names);
        std::optional<qsizetype> find(const ColumnName &name) const
        {
            const auto at = m_index.find(name);
            return at == m_index.end() ? std::nullopt : std::optional(at->second);
        }

        /// The places of the name and the value, if this is the result of SHOW VARIABLES or SHOW STATUS.
        const std::optional<std::pair<qsizetype, qsizetype>> &nameAndValue() const { return m_nameAndValue; }

    private:
        struct Hash {
            using is_transparent = void;
            size_t operator()(const ColumnName &name) const { return name.hash(); }
        };
        struct Same {
            using is_transparent = void;
            bool operator()(const ColumnName &a, const QString &b) const { return a.is(b); }
        };
        std::unordered_map<QString, qsizetype, Hash, Same> m_index;
        std::optional<std::pair<qsizetype, qsizetype>> m_nameAndValue;
    };
    /// The index of columns with these names, each of which ends with a line feed. Servers are asked the same again and again, so one index
    /// serves all their answers. Any thread.
    static std::shared_ptr<const Columns> columnsOf(const std::string &names);

    /// All cells, row by row, in one piece of memory.
    class Cells
    {
    public:
        void add(QByteArrayView text)
        {
            m_places.push_back({qsizetype(m_text.size()), text.size()});
            m_text.append(text.data(), size_t(text.size()));
        }
        /// Makes room for the usual result with rows of this width.
        void reserve(size_t width)
        {
            constexpr size_t kFewestCells = 16, kBytesEach = 12;
            m_places.reserve(std::max(width, kFewestCells));
            m_text.reserve(m_places.capacity() * kBytesEach);
        }
        void addNull() { m_places.push_back({0, -1}); }
        size_t count() const { return m_places.size(); }
        std::optional<QByteArrayView> at(size_t index) const
        {
            const auto [from, size] = m_places[index];
            return size < 0 ? std::nullopt : std::optional(QByteArrayView(m_text.data() + from, size));
        }

    private:
        std::string m_text;
        std::vector<std::pair<qsizetype, qsizetype>> m_places; ///< where each begins, and its size; -1 for NULL
    };

    ResultSet() : ResultSet(QStringList(), {}) {}
    ResultSet(const QStringList &columns, const QList<Row> &rows);
    ResultSet(std::shared_ptr<const Columns> columns, qsizetype width, Cells cells)
        : m_columns(std::move(columns))
        , m_width(width)
        , m_cells(std::move(cells))
    {
    }

    qsizetype size() const { return m_width == 0 ? 0 : qsizetype(m_cells.count()) / m_width; }
    bool isEmpty() const { return size() == 0; }
    bool has(const ColumnName &column) const { return m_columns->find(column).has_value(); }
    /// The text of a cell; nothing when it is NULL or there is no such column or row.
    std::optional<QString> cell(qsizetype row, const ColumnName &column) const
    {
        const auto found = view(row, column);
        return found ? std::optional(QString::fromUtf8(*found)) : std::nullopt;
    }
    /// A cell by its place in the row, whatever its column is called.
    std::optional<QString> at(qsizetype row, qsizetype column) const
    {
        const auto found = row < size() && column < m_width ? m_cells.at(size_t(row * m_width + column)) : std::nullopt;
        return found ? std::optional(QString::fromUtf8(*found)) : std::nullopt;
    }
    /// The first cell of the first row; nothing when it is NULL or there is no row.
    std::optional<QString> first() const
    {
        const auto found = isEmpty() ? std::nullopt : m_cells.at(0);
        return found ? std::optional(QString::fromUtf8(*found)) : std::nullopt;
    }
    QString text(const ColumnName &column, qsizetype row = 0) const { return cell(row, column).value_or(QString()); }
    /// Sets `text` to what text() returns, and allocates nothing if it is the same already, as it mostly is.
    void update(QString &text, const ColumnName &column, qsizetype row = 0) const;
    qint64 number(const ColumnName &column, qsizetype row = 0) const
    {
        return view(row, column).value_or(QByteArrayView()).toLongLong();
    }
    /// As isOn(); false for NULL, and where there is no such column.
    bool flag(const ColumnName &column, qsizetype row = 0) const
    {
        return isOn(view(row, column).value_or(QByteArrayView()));
    }

    /// The value beside a name in an answer to SHOW VARIABLES or SHOW STATUS, or below it in a row that has it as a column; nothing where
    /// the name is not.
    std::optional<QByteArrayView> named(QByteArrayView name) const;

private:
    std::optional<QByteArrayView> view(qsizetype row, const ColumnName &column) const
    {
        const auto at = m_columns->find(column);
        return !at || row >= size() || *at >= m_width ? std::nullopt : m_cells.at(size_t(row * m_width + *at));
    }

    std::shared_ptr<const Columns> m_columns;
    qsizetype m_width = 0; ///< cells in a row
    Cells m_cells;
};

} // namespace baton
