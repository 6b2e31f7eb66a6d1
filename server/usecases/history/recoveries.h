// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/usecases/ports.h"
#include "server/usecases/storework.h"

namespace baton {

/// Questions about the record of recoveries, asked on the thread of `work`; answers come back as StoreWork gives them.
class Recoveries
{
public:
    Recoveries(RecoveryHistory &history, StoreWork &work) : m_history(history), m_work(work) {}

    template<typename T>
    using Answer = StoreWork::Answer<T>;

    void list(const RecoveryFilter &filter, Answer<QList<Recovery>> answer)
    {
        m_work.ask<QList<Recovery>>([this, filter] { return m_history.list(filter); }, std::move(answer));
    }
    void auditLines(const QString &uid, Answer<QList<RecoveryAuditLine>> answer)
    {
        m_work.ask<QList<RecoveryAuditLine>>([this, uid] { return m_history.auditLines(uid); }, std::move(answer));
    }
    void dossier(const QString &uid, Answer<RecoveryDossier> answer)
    {
        m_work.ask<RecoveryDossier>([this, uid] { return m_history.dossier(uid); }, std::move(answer));
    }

private:
    RecoveryHistory &m_history;
    StoreWork &m_work;
};

} // namespace baton
