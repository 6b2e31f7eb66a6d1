// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/store.h"

#include <QAbstractListModel>
#include <QElapsedTimer>
#include <QPointer>
#include <QQmlParserStatus>

class QQmlEngine;

namespace baton {

/// Finds the store of the engine that `object` lives in; null outside of one. The program puts it there (Console).
Store *storeOf(const QObject *object);
void giveStore(QQmlEngine &engine, Store &store);

/// Tells a listener about changes of the store: with every frame, or at most once in a given time.
class StoreListener
{
public:
    virtual ~StoreListener() = default;
    /// To be called once; the present state is told at once. The store should outlive the listener.
    void listenTo(Store *store, int everyMs = 0);

protected:
    virtual void refresh(const Changes &changes) = 0;
    /// What the state is; an empty one without a store.
    const FleetState &fleet() const;
    Store *store() const { return m_store; }

private:
    void hear(const Changes &changes);
    void tell();

    QPointer<Store> m_store;
    std::unique_ptr<QObject> m_context; ///< ends the connections with this listener
    Changes m_pending;
    QTimer m_later;
    QElapsedTimer m_told;
    int m_everyMs = 0;
};

/// A list over the store, for QML: one row per thing, in an order, with roles.
class StoreModel : public QAbstractListModel, public QQmlParserStatus, public StoreListener
{
    Q_OBJECT
    Q_INTERFACES(QQmlParserStatus)
    Q_PROPERTY(int count READ count NOTIFY countChanged)
    Q_PROPERTY(QObject *source MEMBER m_source)

public:
    int count() const { return rowCount({}); }
    QHash<int, QByteArray> roleNames() const final;
    void classBegin() override {}
    void componentComplete() override;

    /// The value of the role with this name; for tests and for get() functions.
    QVariant value(int row, const char *role) const;

Q_SIGNALS:
    void countChanged();

protected:
    /// `names` become roles from Qt::UserRole on, in their order. `everyMs`: see StoreListener.
    StoreModel(QByteArrayList names, int everyMs);

    /// Turns `rows` into `fresh` and tells views which rows moved, came, went or changed. `idOf` gives a row's permanent identity.
    template<typename Row, typename Id>
    void sync(QList<Row> &rows, const QList<Row> &fresh, Id idOf);

private:
    template<typename Row, typename Id>
    void removeGone(QList<Row> &rows, const QList<Row> &fresh, Id idOf);

    QObject *m_source = nullptr; ///< a Store other than the engine's; given when the model is made
    const QByteArrayList m_names;
    const int m_everyMs;
};

template<typename Row, typename Id>
void StoreModel::removeGone(QList<Row> &rows, const QList<Row> &fresh, Id idOf)
{
    QSet<std::decay_t<decltype(idOf(fresh.front()))>> stay;
    for (const Row &row : fresh)
        stay << idOf(row);
    for (qsizetype last = rows.size() - 1; last >= 0; --last) {
        if (stay.contains(idOf(rows[last])))
            continue;
        qsizetype first = last;
        while (first > 0 && !stay.contains(idOf(rows[first - 1])))
            --first;
        beginRemoveRows({}, int(first), int(last));
        rows.remove(first, last - first + 1);
        endRemoveRows();
        last = first;
    }
}

template<typename Row, typename Id>
void StoreModel::sync(QList<Row> &rows, const QList<Row> &fresh, Id idOf)
{
    const qsizetype before = rows.size();
    removeGone(rows, fresh, idOf);
    QSet<std::decay_t<decltype(idOf(fresh.front()))>> known;
    for (const Row &row : rows)
        known << idOf(row);
    for (qsizetype i = 0; i < fresh.size(); ++i) {
        if (i < rows.size() && idOf(rows[i]) == idOf(fresh[i])) {
            if (!(rows[i] == fresh[i])) {
                rows[i] = fresh[i];
                Q_EMIT dataChanged(index(int(i)), index(int(i)));
            }
            continue;
        }
        if (!known.contains(idOf(fresh[i]))) {
            qsizetype end = i + 1;
            while (end < fresh.size() && !known.contains(idOf(fresh[end])))
                ++end;
            beginInsertRows({}, int(i), int(end - 1));
            for (qsizetype at = i; at < end; ++at)
                rows.insert(at, fresh[at]);
            endInsertRows();
            i = end - 1;
            continue;
        }
        qsizetype from = i + 1;
        while (!(idOf(rows[from]) == idOf(fresh[i])))
            ++from;
        beginMoveRows({}, int(from), int(from), {}, int(i));
        rows.move(from, i);
        endMoveRows();
        --i; // compare its contents
    }
    if (rows.size() != before)
        Q_EMIT countChanged();
}

} // namespace baton
