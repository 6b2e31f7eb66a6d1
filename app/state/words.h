// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMetaEnum>
#include <QObject>
#include <QtQml/qqmlregistration.h>

/// The console's closed vocabularies, each a namespace of its own so that QML reads `Severity.Critical`. What the words
/// mean: app/README.md.
namespace baton::ui {

namespace Severity {
Q_NAMESPACE
QML_NAMED_ELEMENT(Severity)
enum Value { Ok, Notice, Warning, Critical };
Q_ENUM_NS(Value)
} // namespace Severity

namespace ServerRole {
Q_NAMESPACE
QML_NAMED_ELEMENT(ServerRole)
enum Value { Master, CoMaster, Intermediate, Replica, Orphan, GroupPrimary, GroupSecondary };
Q_ENUM_NS(Value)
} // namespace ServerRole

/// Ordered from quiet to bad.
namespace ServerState {
Q_NAMESPACE
QML_NAMED_ELEMENT(ServerState)
enum Value { Ok, Unknown, Lagging, Offline, Connecting, NotReplicating, Refusing, Hanging, Unreachable };
Q_ENUM_NS(Value)
} // namespace ServerState

namespace SemiSync {
Q_NAMESPACE
QML_NAMED_ELEMENT(SemiSync)
enum Value { None, Enabled, Active };
Q_ENUM_NS(Value)
} // namespace SemiSync

namespace Problem {
Q_NAMESPACE
QML_NAMED_ELEMENT(Problem)
enum Value {
    LastCheckInvalid,
    NotRecentlyChecked,
    NotReplicating,
    ReplicationLag,
    ErrantGtid,
    GroupMemberNotOnline,
    OfflineMode
};
Q_ENUM_NS(Value)
} // namespace Problem

namespace EdgeStyle {
Q_NAMESPACE
QML_NAMED_ELEMENT(EdgeStyle)
enum Value { Solid, Dashed, Dotted, Thick, Planned };
Q_ENUM_NS(Value)
} // namespace EdgeStyle

namespace SessionState {
Q_NAMESPACE
QML_NAMED_ELEMENT(SessionState)
enum Value { Disconnected, Connecting, Live, Stale, Failed };
Q_ENUM_NS(Value)
} // namespace SessionState

namespace SessionError {
Q_NAMESPACE
QML_NAMED_ELEMENT(SessionError)
enum Value {
    None,
    BadAddress,
    HostUnknown,
    Refused,
    Timeout,
    NotAuthorized,
    Forbidden,
    NotBaton,
    Tls,
    TooMany,
    Stopped,
    Lost,
    Protocol
};
Q_ENUM_NS(Value)
} // namespace SessionError

namespace Gate {
Q_NAMESPACE
QML_NAMED_ELEMENT(Gate)
enum Value {
    None,
    Open,
    NotActionable,
    Downtimed,
    InMaintenance,
    NotLeader,
    BackendUnavailable,
    GloballyDisabled,
    Paused,
    FailoverBrake,
    FilteredOut,
    EvidenceLacking,
    Confirming,
    RecoveryInProgress,
    AntiFlapping,
    NoCandidate,
    ShadowMode,
    Other
};
Q_ENUM_NS(Value)
} // namespace Gate

namespace Testimony {
Q_NAMESPACE
QML_NAMED_ELEMENT(Testimony)
enum Value { MasterDead, MasterAlive, Silent, NoTestimony, NotFresh, Unreachable, Excused, Other };
Q_ENUM_NS(Value)
} // namespace Testimony

namespace RecoveryState {
Q_NAMESPACE
QML_NAMED_ELEMENT(RecoveryState)
enum Value { Running, Succeeded, Failed };
Q_ENUM_NS(Value)
} // namespace RecoveryState

/// The result of a request to discover a server.
namespace DiscoveryState {
Q_NAMESPACE
QML_NAMED_ELEMENT(DiscoveryState)
enum Value { Idle, Asking, Found, BadKey, NotAllowed, NotReached, Failed, Demo };
Q_ENUM_NS(Value)
} // namespace DiscoveryState

/// Why a request to the service was not answered as hoped.
namespace Refusal {
Q_NAMESPACE
QML_NAMED_ELEMENT(Refusal)
enum Value { None, NotAllowed, LeaderElsewhere, NotReached, Said };
Q_ENUM_NS(Value)
} // namespace Refusal

namespace ChangeState {
Q_NAMESPACE
QML_NAMED_ELEMENT(ChangeState)
enum Value { Idle, Planning, Ready, Changed, Running, Done, Refused, Failed, Unsure };
Q_ENUM_NS(Value)
} // namespace ChangeState

/// The progress of a step of a plan; the words of the feed.
namespace StepProgress {
Q_NAMESPACE
QML_NAMED_ELEMENT(StepProgress)
enum Value { Planned, Started, Done, Failed, Undone, Skipped, Unknown };
Q_ENUM_NS(Value)
} // namespace StepProgress

/// What a downtime keeps Baton from doing about a failing server.
namespace Held {
Q_NAMESPACE
QML_NAMED_ELEMENT(Held)
enum Value {
    Failover, ///< the master itself is in downtime
    Moving,   ///< an intermediate master is: its replicas stay
    Proof,    ///< all replicas of a master are, so that none can testify to its death
};
Q_ENUM_NS(Value)
} // namespace Held

namespace Direction {
Q_NAMESPACE
QML_NAMED_ELEMENT(Direction)
enum Value { Left, Right, Up, Down };
Q_ENUM_NS(Value)
} // namespace Direction

/// `in-maintenance` becomes `InMaintenance`: the wire's words as the enums spell them.
QByteArray camelCase(const QString &word);

/// The value of an enum that carries the wire's `word` as its name; `fallback` when none does.
template<typename Enum>
Enum valueOf(const QString &word, Enum fallback)
{
    bool known = false;
    const int value = QMetaEnum::fromType<Enum>().keyToValue(camelCase(word).constData(), &known);
    return known ? Enum(value) : fallback;
}

} // namespace baton::ui
