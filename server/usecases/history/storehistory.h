// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/recoveries/plantable.h"
#include "server/store/recoveries/recoverytable.h"
#include "server/usecases/ports.h"

namespace baton {

/// The record of recoveries as the backend has it.
class StoreRecoveryHistory final : public RecoveryHistory
{
public:
    StoreRecoveryHistory(RecoveryTable &recoveries, PlanTable &plans) : m_recoveries(recoveries), m_plans(plans) {}

    Result<QList<Recovery>> list(const RecoveryFilter &filter) override { return m_recoveries.list(filter); }
    Result<QList<RecoveryAuditLine>> auditLines(const QString &uid) override { return m_recoveries.auditLines(uid); }
    Result<RecoveryDossier> dossier(const QString &uid) override;

private:
    RecoveryTable &m_recoveries;
    PlanTable &m_plans;
};

} // namespace baton
