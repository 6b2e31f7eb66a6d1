// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/demo/demofleet.h"
#include "model/base/phrasejson.h"

#include <QJsonArray>
#include <QJsonObject>

namespace baton {

/// The demonstration's messages in the feed's own words (resources/docs/reference/api.md), numbered.
class DemoMessages
{
public:
    explicit DemoMessages(qint64 epoch) : m_epoch(epoch) {}
    /// What the next messages call now.
    void setTime(Mono now, Wall wall);

    QByteArray hello() const;
    QByteArray snapshot(const DemoFleet &fleet, const QList<QJsonObject> &findings,
                        const QList<QJsonObject> &recoveries, const QList<QJsonObject> &readiness = {},
                        const QJsonArray &assessments = {});
    QByteArray instanceChanged(const Server &server);
    QByteArray clusterChanged(const DemoFleet &fleet, const DemoFleet::Group &group);
    /// A cluster that has only what is left of it.
    QByteArray clusterLeft(const QString &name, int servers);
    QByteArray clusterRemoved(const QString &name);
    /// `kind` with members of its own.
    QByteArray change(const QString &kind, QJsonObject members);
    QString timeText() const;

    static QJsonObject key(const InstanceKey &key);
    QByteArray serverJson(const Server &server) const;

private:
    QByteArray clusterJson(const DemoFleet &fleet, const DemoFleet::Group &group) const;
    QByteArray numbered(const QString &type, const QByteArray &members);

    qint64 m_epoch;
    quint64 m_sequence = 0;
    WireContext m_context;
};

} // namespace baton
