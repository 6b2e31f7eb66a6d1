// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/api/apiclient.h"

#include <QHash>
#include <QQmlParserStatus>

namespace baton {

/// The servers below which a server, or all its replicas, can be moved, as the service tells it. Properties: app/README.md.
class Destinations : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString key READ key NOTIFY changed)
    Q_PROPERTY(bool together READ together NOTIFY changed)
    Q_PROPERTY(bool asking READ asking NOTIFY changed)
    Q_PROPERTY(int refusal READ refusal NOTIFY changed)
    Q_PROPERTY(QString message READ message NOTIFY changed)
    Q_PROPERTY(QStringList possible READ possible NOTIFY changed)
    Q_PROPERTY(QStringList judged READ judged NOTIFY changed)

public:
    using QObject::QObject;

    QString key() const { return m_key; }
    bool together() const { return m_isTogether; }
    bool asking() const { return m_isAsking; }
    int refusal() const { return m_refusal; }
    QString message() const { return m_message; }
    QStringList possible() const { return m_possible; }
    QStringList judged() const { return m_places.keys(); }

    /// `together`: all replicas of the server instead of the server itself. Cancels the previous question.
    Q_INVOKABLE void ask(const QString &key, bool together = false);
    Q_INVOKABLE void reset();
    /// `{possible, verb, method, why}`; null for a server that was not judged.
    Q_INVOKABLE QVariant at(const QString &key) const;
    /// The operation for PlannedChange::preview() when the server is dropped there; empty where it cannot be.
    Q_INVOKABLE QStringList operationTo(const QString &key) const { return m_places.value(key).operation; }

Q_SIGNALS:
    void changed();

private:
    struct Place {
        bool possible = false;
        QString method;
        Phrase why;
        QStringList operation;
    };
    void take(const ApiAnswer &answer);

    ApiCall m_call;
    QString m_key, m_message;
    bool m_isTogether = false, m_isAsking = false;
    ui::Refusal::Value m_refusal = ui::Refusal::None;
    QHash<QString, Place> m_places;
    QStringList m_possible;
};

} // namespace baton
