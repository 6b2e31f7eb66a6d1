// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/polledmodel.h"
#include "model/topology/topologychange.h"

namespace baton {

/// The cluster `subject` as it was at a moment: a store to draw it from, and a row for each server that differs from another moment.
/// Properties: app/README.md.
class TimeTravel : public PolledModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QObject *past READ past CONSTANT)
    Q_PROPERTY(QList<double> moments READ moments NOTIFY answerChanged)
    Q_PROPERTY(double atMs READ atMs NOTIFY moved)
    Q_PROPERTY(double otherMs READ otherMs NOTIFY moved)
    Q_PROPERTY(bool pinned READ isPinned WRITE setPinned NOTIFY moved)

public:
    TimeTravel() : PolledModel(5s) {}

    QObject *past() { return &m_past; }
    QList<double> moments() const { return m_moments; }
    /// The latest moment until another one is chosen.
    double atMs() const { return m_at.value_or(m_moments.value(m_moments.size() - 1)); }
    /// The moment that is compared with: the pinned one, else the change before the one that is shown.
    double otherMs() const;
    bool isPinned() const { return m_pinned.has_value(); }
    void setPinned(bool pinned);

    /// Not before the first record.
    Q_INVOKABLE void goTo(double timeMs);
    /// To the next change (1) or the one before (-1).
    Q_INVOKABLE void step(int direction);

Q_SIGNALS:
    void moved();

private:
    Question question() const override;
    Rows read(const QJsonValue &told) override;
    Rows travel();
    /// The place in m_moments of the last change up to that time; -1 for none.
    qsizetype changeAt(double timeMs) const;

    Store m_past{[] { return LocalMs(); }};
    QList<TopologyChange> m_changes;                                  ///< by this machine's clock
    QHash<InstanceKey, QMap<Wall, ui::Severity::Value>> m_severities; ///< the service's grade of each change
    QList<double> m_moments;
    std::optional<double> m_at, m_pinned;
};

} // namespace baton
