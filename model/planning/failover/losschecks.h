// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/planning/failover/replicafates.h"

namespace baton {

/// Under a durability policy: why it is not proven that the new master gets every acknowledged commit; empty if it is.
Phrase whyUnproven(const FailoverCase &failover);

/// The refusals of a failover because of lost writes. None applies if an operator accepts the loss.
Status checkLoss(const FailoverCase &failover);

/// Refuses a master that commits alone beside a drained replica. It comes before the choice of a candidate, whose refusal would advise an
/// undrain that does not help.
Status checkIsNotAloneForDrain(FailoverCase failover);

} // namespace baton
