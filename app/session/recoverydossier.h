// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/api/apiclient.h"
#include "app/session/downloads.h"
#include "app/state/words.h"

#include <QJsonObject>
#include <QVariantList>
#include <QtQml/qqmlregistration.h>

namespace baton {

/// One recovery with everything that the service has recorded about it, and ways to save it. Properties: app/README.md.
class RecoveryDossier : public Downloads
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString uid READ uid NOTIFY changed)
    Q_PROPERTY(bool asking READ asking NOTIFY changed)
    Q_PROPERTY(int refusal READ refusal NOTIFY changed)
    Q_PROPERTY(QString message READ message NOTIFY changed)
    Q_PROPERTY(QVariantList steps READ steps NOTIFY changed)
    Q_PROPERTY(QVariantMap plan READ plan NOTIFY changed)
    Q_PROPERTY(QStringList log READ log NOTIFY changed)

public:
    QString uid() const { return m_uid; }
    bool asking() const { return m_asking; }
    int refusal() const { return m_refusal; }
    QString message() const { return m_message; }
    /// `{kind, targetKey, otherKey, state, outcome, afterMs, tookMs}`, in the order in which they began.
    QVariantList steps() const { return m_steps; }
    /// The last revision of its plan, as the API has it; empty without one.
    QVariantMap plan() const { return m_told[u"plan"].toObject().toVariantMap(); }
    /// What was logged meanwhile: witnesses, hooks with their output, refusals.
    QStringList log() const { return m_log; }

    /// Reads the recovery again; an empty `uid` clears it.
    Q_INVOKABLE void ask(const QString &uid);
    /// Saves the service's answer as it is.
    Q_INVOKABLE void saveJson(const QString &name);
    /// A page to be printed: a heading, facts and a table.
    Q_INVOKABLE void saveReport(const QString &name, const QString &title, const QStringList &facts,
                                const QVariantList &rows);

Q_SIGNALS:
    void changed();

private:
    void take(const ApiAnswer &answer);

    ApiCall m_call;
    QJsonObject m_told;
    QString m_uid, m_message;
    ui::Refusal::Value m_refusal = ui::Refusal::None;
    QVariantList m_steps;
    QStringList m_log;
    bool m_asking = false;
};

} // namespace baton
