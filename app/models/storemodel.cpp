// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/storemodel.h"

#include <QQmlEngine>

namespace baton {

constexpr const char *kStoreProperty = "batonStore";

Store *storeOf(const QObject *object)
{
    const QQmlEngine *engine = qmlEngine(object);
    return engine ? engine->property(kStoreProperty).value<Store *>() : nullptr;
}

void giveStore(QQmlEngine &engine, Store &store)
{
    engine.setProperty(kStoreProperty, QVariant::fromValue(&store));
}

void StoreListener::listenTo(Store *store, int everyMs)
{
    if (!store || m_store)
        return;
    m_store = store;
    m_everyMs = everyMs;
    m_context = std::make_unique<QObject>();
    m_later.setSingleShot(true);
    QObject::connect(store, &Store::changed, m_context.get(), [this](const Changes &changes) { hear(changes); });
    QObject::connect(&m_later, &QTimer::timeout, m_context.get(), [this] { tell(); });
    Changes all;
    all.everything = true;
    hear(all);
}

const FleetState &StoreListener::fleet() const
{
    static const FleetState kNothing;
    return m_store ? m_store->state() : kNothing;
}

void StoreListener::hear(const Changes &changes)
{
    m_pending.merge(changes);
    const qint64 waited = m_told.isValid() ? m_told.elapsed() : m_everyMs;
    if (waited >= m_everyMs || changes.everything)
        tell();
    else if (!m_later.isActive())
        m_later.start(int(m_everyMs - waited));
}

void StoreListener::tell()
{
    m_later.stop();
    m_told.start();
    refresh(std::exchange(m_pending, {}));
}

StoreModel::StoreModel(QByteArrayList names, int everyMs) : m_names(std::move(names)), m_everyMs(everyMs) {}

void StoreModel::componentComplete()
{
    listenTo(m_source ? qobject_cast<Store *>(m_source) : storeOf(this), m_everyMs);
}

QHash<int, QByteArray> StoreModel::roleNames() const
{
    QHash<int, QByteArray> roles;
    for (int i = 0; i < m_names.size(); ++i)
        roles.insert(Qt::UserRole + i, m_names[i]);
    return roles;
}

QVariant StoreModel::value(int row, const char *role) const
{
    const auto at = m_names.indexOf(QByteArray(role));
    return at < 0 ? QVariant() : data(index(row), Qt::UserRole + int(at));
}

} // namespace baton
