// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/hangingwrites.h"

#include <algorithm>
#include <array>
#include <utility>

namespace baton {

namespace {

struct StateRow {
    QStringView state;
    WriteHindrance hindrance;
};
/// The states of sessions whose write waits, in lower case (seen on MySQL 5.6 and 9.7, MariaDB 10.11 and 11.8 with a full disk below the
/// binary log; those for locks are from the servers' lists of thread states). A cause that keeps others waiting comes before them.
constexpr std::array kStates{
    StateRow{u"waiting for semi-sync ack from slave", WriteHindrance::Acknowledgement},
    StateRow{u"waiting for semi-sync ack from replica", WriteHindrance::Acknowledgement},
    StateRow{u"waiting for someone to free space", WriteHindrance::Storage},
    StateRow{u"waiting for handler commit", WriteHindrance::Storage},
    StateRow{u"query end", WriteHindrance::Storage},
    StateRow{u"commit", WriteHindrance::Storage},
    StateRow{u"waiting for global read lock", WriteHindrance::Lock},
    StateRow{u"waiting for commit lock", WriteHindrance::Lock},
    StateRow{u"waiting for backup lock", WriteHindrance::Lock},
};

/// The index of a state in kStates; the size of kStates when it is not there.
size_t rankOf(const QString &state)
{
    const auto *const row = std::find_if(kStates.begin(), kStates.end(), [&](const StateRow &one) {
        return state.compare(one.state, Qt::CaseInsensitive) == 0;
    });
    return size_t(row - kStates.begin());
}

Phrase textOf(WriteHindrance hindrance, const QString &state)
{
    switch (hindrance) {
    case WriteHindrance::Acknowledgement: return QStringLiteral("no replica acknowledges its commits");
    case WriteHindrance::Lock: return Phrase(u"a session has locked all tables (state: %1)").arg(state);
    default: break;
    }
    return state.contains(QStringView(u"free space"))
        ? Phrase(u"its disk is full (state: %1)").arg(state)
        : Phrase(u"commits do not end; its disk may be full or hang (state: %1)").arg(state);
}

} // namespace

QList<QStringView> HangingWrites::states()
{
    QList<QStringView> states;
    for (const StateRow &row : kStates)
        states << row.state;
    return states;
}

WriteTrouble HangingWrites::look(const QStringList &waiting, qint64 ended, Mono at)
{
    // Sessions that wait for an acknowledgement keep the others waiting, and hanging commits keep locks from being granted.
    size_t worst = kStates.size();
    QString state;
    for (const QString &one : waiting) {
        if (const size_t rank = rankOf(one); rank < worst) {
            worst = rank;
            state = one;
        }
    }
    const bool progresses = std::exchange(m_ended, ended) != ended;
    if (worst == kStates.size())
        m_since = kNever;
    else if (progresses || m_since == kNever)
        m_since = at;
    if (m_since == kNever || at - m_since < kTold)
        return {};
    const WriteHindrance hindrance = kStates.at(worst).hindrance;
    return {hindrance, m_since, textOf(hindrance, state)};
}

bool saysDiskFull(int error, const QString &message)
{
    constexpr std::array kFull{1021 /* ER_DISK_FULL */, 1114 /* ER_RECORD_FILE_FULL */};
    // ER_GET_ERRNO, ER_ERROR_ON_WRITE and errors of file writes have the errno in their message.
    return std::find(kFull.begin(), kFull.end(), error) != kFull.end()
        || message.contains(QStringView(u"No space left on device")) || message.contains(QStringView(u"error 28 "))
        || message.contains(QStringView(u"errno: 28")) || message.contains(QStringView(u"Errcode: 28"));
}

} // namespace baton
