// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QMap>

namespace baton {

class JsonWriter;

/// The order in which the parts of a cure are safe.
enum class CureStage {
    ByHand,
    GtidWarn,
    AwaitViolations,
    GtidConsistency,
    GtidOffPermissive,
    GtidOnPermissive,
    AwaitAnonymous,
    GtidOn,
    Replication,
    Plugins,
    Persist,
    Variables, ///< before my.cnf, so that a server has accepted each value that it will start with
    MyCnf,
    OwnMyCnf, ///< where one server must differ
    Unpersist,
    RestartReplicas,
    RestartMaster, ///< only if no replica can take over
    Reconnect,
    AwaitAcknowledgements,
    SemiSync,
    Writable,
    Baton,
    Switchover,
    RestartOldMaster,
};

/// All remedies of a cluster at once.
struct Cure {
    struct Step {
        CureStage stage = CureStage::ByHand;
        QList<InstanceKey> servers;
        QStringList lines; ///< SQL, my.cnf options, members of Baton's configuration, or sentences
    };
    QList<Step> steps; ///< by stage

    /// Servers with the same lines share a step.
    void add(CureStage stage, const InstanceKey &server, const QStringList &lines = {});
};

QStringList cureLines(const Cure &cure);
/// An array of `{action, text, servers, lines}`.
void writeCure(JsonWriter &out, const Cure &cure);

} // namespace baton
