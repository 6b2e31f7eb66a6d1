// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>
#include <array>

namespace baton {

// The keys of `kv_store`, and their prefixes. They are a stored format.

/// Before a hash of the published name, which may be longer than a key and is not always ASCII.
inline constexpr QLatin1StringView kMastersUnder("baton/masters/");
inline constexpr QLatin1StringView kReadersUnder("baton/readers/");
/// Before a cluster's name: the names that the cluster had before its master was replaced.
inline constexpr QLatin1StringView kFormerNamesUnder("baton/former-names/");
/// Before a server's name: the scheduled events that were enabled there while it was a master.
inline constexpr QLatin1StringView kEventsUnder("baton/events/");
/// Before a server's name: whether commits there wait for acknowledgements, or ought to.
inline constexpr QLatin1StringView kSemiSyncUnder("baton/semi-sync/");
/// Before a server's name, with raft: its address and identity as the leader has last seen them.
inline constexpr QLatin1StringView kIdentitiesUnder("baton/identities/");
/// Before a server's name: its ServerRecord.
inline constexpr QLatin1StringView kServerRecordsUnder("baton/records/");
/// Before a cluster's id: its ClusterRecord. A long one continues below that key, after a slash and a number.
inline constexpr QLatin1StringView kClustersUnder("baton/clusters/");
/// Before a server's name: the UID of the latest recovery in which orchestrator replaced or lost it, once Baton has read that.
inline constexpr QLatin1StringView kImportedUnder("baton/imported/");
/// Before a master's name: its cluster's failover pause.
inline constexpr QLatin1StringView kPausesUnder("baton/pauses/");
/// Before `id-` and the id of the first job that was stored there, or before a slot number that an earlier version chose.
inline constexpr QLatin1StringView kJobsUnder("baton/jobs/");

/// Before a drain's id, which a slash and a server's name may follow.
inline constexpr QLatin1StringView kDrainsUnder("baton/drains/");
inline constexpr QLatin1StringView kBrakeUnder("baton/brake/");
inline constexpr QLatin1StringView kEngagedKey("baton/brake/engaged");
inline constexpr QLatin1StringView kReleasedKey("baton/brake/released");
inline constexpr QLatin1StringView kReleasedClustersUnder("baton/brake/cluster/");

inline constexpr QLatin1StringView kWebhooksUnder("baton/webhooks/");
/// The newest event's sequence number, and the newest that each webhook has accepted.
inline constexpr QLatin1StringView kWebhookHeadKey("baton/webhooks/head");
/// Before an event's sequence number modulo WebhookSender::kMostKept.
inline constexpr QLatin1StringView kOutboxUnder("baton/webhooks/event/");
/// Before a server's name: its state as last reported to the webhooks.
inline constexpr QLatin1StringView kToldServersUnder("baton/webhooks/server/");
inline constexpr QLatin1StringView kOpenAlertsUnder("baton/webhooks/alert/");

/// Before a server's name: what probes have found beyond the columns of `database_instance`.
inline constexpr QLatin1StringView kExtrasUnder("baton/servers/");
/// Before a cluster's name: its StoredAssessment.
inline constexpr QLatin1StringView kAssessmentsUnder("baton/assessment/");
/// Only earlier versions write these four.
inline constexpr QLatin1StringView kFindingsUnder("baton/findings/");
inline constexpr QLatin1StringView kChecksUnder("baton/checks/");
inline constexpr QLatin1StringView kProtectionUnder("baton/protection/");
inline constexpr QLatin1StringView kRehearsalKey("baton/rehearsal");
/// Before a hash of an access token that a command has made beside a raft node.
inline constexpr QLatin1StringView kPendingTokensUnder("baton/pending-token/");

/// When Retention deletes a record that has not been written for AuditPurgeDays. An expired record must mean the same as no record,
/// because raft nodes of earlier versions keep it.
enum class Expiry {
    Never,
    Always,
    WhenEmpty,
    WhenServerIsForgotten,
    WhenPauseHasEnded,
    WhenBrakeIsReleased,
    WhenEventIsDelivered,
    WhenJobHasEnded,
};

struct RecordKind {
    QLatin1StringView prefix;
    bool isReplicated =
        true; ///< written only by decisions, and part of raft's image; otherwise each backend has its own
    bool isBackedUp = false;
    Expiry expiry = Expiry::Never;
};

/// No prefix begins with another. What Baton has concluded about the servers is not backed up: it may be wrong at a restore.
// clang-format off
inline constexpr std::array kRecordKinds{
    //         prefix                  replicated backed up
    RecordKind{kMastersUnder,          true,      false,    Expiry::Never}, // its generation must only grow
    RecordKind{kReadersUnder,          true,      false,    Expiry::Never},
    RecordKind{kFormerNamesUnder,      true,      true,     Expiry::WhenEmpty}, // a restore turns them into tags
    RecordKind{kEventsUnder,           true,      false,    Expiry::WhenServerIsForgotten},
    RecordKind{kSemiSyncUnder,         true,      false,    Expiry::Never}, // only earlier versions write it
    RecordKind{kIdentitiesUnder,       true,      false,    Expiry::WhenServerIsForgotten},
    RecordKind{kServerRecordsUnder,    true,      true,     Expiry::WhenServerIsForgotten}, // a restore makes them unconfirmed
    RecordKind{kClustersUnder,         true,      true,     Expiry::Never}, // its writer deletes it
    RecordKind{kImportedUnder,         true,      true,     Expiry::WhenServerIsForgotten},
    RecordKind{kPausesUnder,           true,      true,     Expiry::WhenPauseHasEnded},
    RecordKind{kJobsUnder,             true,      false,    Expiry::WhenJobHasEnded},
    RecordKind{kDrainsUnder,           true,      true,     Expiry::WhenEmpty}, // a restore stops them
    RecordKind{kEngagedKey,            true,      false,    Expiry::Never},
    RecordKind{kReleasedKey,           true,      false,    Expiry::Never},
    RecordKind{kReleasedClustersUnder, true,      false,    Expiry::WhenBrakeIsReleased},
    RecordKind{kWebhookHeadKey,        true,      false,    Expiry::Never},
    RecordKind{kOutboxUnder,           true,      false,    Expiry::WhenEventIsDelivered},
    RecordKind{kToldServersUnder,      true,      false,    Expiry::WhenServerIsForgotten},
    RecordKind{kOpenAlertsUnder,       true,      false,    Expiry::WhenEmpty},
    RecordKind{kExtrasUnder,           false,     false,    Expiry::WhenServerIsForgotten},
    RecordKind{kAssessmentsUnder,      false,     false,    Expiry::Never}, // the leader deletes it, as the next four
    RecordKind{kFindingsUnder,         false,     false,    Expiry::Never},
    RecordKind{kChecksUnder,           false,     false,    Expiry::Never},
    RecordKind{kProtectionUnder,       false,     false,    Expiry::Never},
    RecordKind{kRehearsalKey,          false,     false,    Expiry::Never},
    RecordKind{kPendingTokensUnder,    false,     false,    Expiry::Always},
};
// clang-format on

/// All other keys, such as those below KVClusterMasterPrefix, have the defaults of RecordKind.
inline RecordKind recordKindOf(const QString &key)
{
    for (const RecordKind &kind : kRecordKinds) {
        if (key.startsWith(kind.prefix))
            return kind;
    }
    return {};
}

} // namespace baton
