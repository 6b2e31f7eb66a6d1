// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/fleet.h"
#include "model/topology/policy.h"
#include "server/config/credentials.h"

#include <QJsonObject>

namespace baton::init {

/// What the configuration has to say about one cluster.
struct ClusterSetup {
    QString alias;
    QList<InstanceKey> seeds;     ///< one address of each server
    QList<InstanceKey> addresses; ///< all addresses, since any may become the cluster's name
    bool autoFailover = false;
    QString credentialsFile;   ///< empty if the configuration has a login already
    QString replicationFile{}; ///< empty if there is none
    bool skipsVerification = false;
    bool isNamedByQuery = false;
    std::optional<DurabilityPolicy> durability{}; ///< nothing: the cluster keeps what the configuration gives it
    std::optional<FailureDomain> failureDomain{}; ///< likewise
};

struct ConfigChange {
    QString text;               ///< the whole new file
    QStringList changes;        ///< `"Key": value` for each changed key; empty if the file can stay as it is
    bool dropsComments = false; ///< the old file has text outside JSON's syntax
};

/// Adds a cluster to a configuration file's content. Other keys, other clusters and their order stay.
Result<ConfigChange> withCluster(const QByteArray &before, const ClusterSetup &cluster);

/// Sets the members of a JSON object in a configuration file's content. Of Durability, it adds the filters to those that are there.
Result<ConfigChange> withKeys(const QByteArray &before, const QByteArray &keys);

/// The keys that the configuration lacks for a cluster to repair itself under a durability policy. None if it has no automatic failover.
QJsonObject selfRepairKeys(const Cluster &cluster, const Policy &policy);

/// A file that gives the service exactly this login. InvalidArgument if the format cannot hold it.
Result<QString> credentialsText(const Credentials &login);

/// Refuses names that would not work in the API's paths.
Status checkAlias(const QString &alias);

} // namespace baton::init
