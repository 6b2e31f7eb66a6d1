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
    GtidConsistency,
    GtidOffPermissive,
    GtidOnPermissive,
    AwaitAnonymous,
    GtidOn,
    Replication,
    Plugins,
    MyCnf,
    OwnMyCnf, ///< where one server must differ
    Unpersist,
    Variables, ///< left out on a server that is restarted
    RestartReplicas,
    RestartMaster,
    Reconnect,
    AwaitAcknowledgements,
    SemiSync,
    Writable,
    Baton,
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
