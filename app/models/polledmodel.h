// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/api/apiclient.h"
#include "app/models/storemodel.h"

namespace baton {

/// A list that the feed does not tell: it is read from a route, again and again while it is `active`. Its one role, `row`, is an object.
/// Rows keep their identity, so a view keeps its place and its focus. Properties: app/README.md.
class PolledModel : public baton::StoreModel
{
    Q_OBJECT
    Q_PROPERTY(bool active READ isActive WRITE setActive NOTIFY activeChanged)
    Q_PROPERTY(QString subject READ subject WRITE setSubject NOTIFY subjectChanged)
    Q_PROPERTY(bool answered READ isAnswered NOTIFY answerChanged)
    Q_PROPERTY(int refusal READ refusal NOTIFY answerChanged)
    Q_PROPERTY(QString message READ message NOTIFY answerChanged)

public:
    int rowCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : int(m_rows.size()); }
    QVariant data(const QModelIndex &index, int role) const override;
    Q_INVOKABLE QVariantList rows() const;

    bool isActive() const { return m_isActive; }
    void setActive(bool active);
    QString subject() const { return m_subject; }
    /// Forgets what was read of the subject before.
    void setSubject(const QString &subject);
    bool isAnswered() const { return m_isAnswered; }
    int refusal() const { return m_refusal; }
    QString message() const { return m_message; }

Q_SIGNALS:
    void activeChanged();
    void subjectChanged();
    void answerChanged();

protected:
    using Rows = QList<QVariantMap>; ///< each has an `id` of its own
    struct Question {
        QStringList path{}; ///< empty: there is nothing to ask
        ApiMethod method = ApiMethod::Get;
        ApiTerms terms{};
    };

    /// `pause`: between an answer and the next question.
    explicit PolledModel(std::chrono::milliseconds pause);
    virtual Question question() const = 0;
    /// `told` is undefined when there is no answer.
    virtual Rows read(const QJsonValue &told) = 0;
    void refresh(const Changes &changes) override;

    /// A moment later, so that one question follows several changes, as while a word is typed.
    void askSoon() { askAfter(std::chrono::milliseconds(50)); }
    /// Instead of the question that is on its way or due.
    void askAfter(std::chrono::milliseconds delay);
    void show(const Rows &rows);
    /// `v2/ROUTE…/host/port` for a subject that is a server; empty for any other.
    QStringList pathOfServer(const QStringList &route) const;
    /// A time of the service by this machine's clock; null for none.
    QVariant timeOf(const QJsonValue &text) const;

private:
    void ask();
    void take(const ApiAnswer &answer);

    const std::chrono::milliseconds m_pause;
    QTimer m_next;
    ApiCall m_call;
    Rows m_rows;
    QString m_subject, m_message;
    ui::Refusal::Value m_refusal = ui::Refusal::None;
    bool m_isActive = false, m_isAnswered = false;
};

} // namespace baton
