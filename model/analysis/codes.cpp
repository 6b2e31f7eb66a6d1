// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/codes.h"

#include "model/durability/lastcommit.h"

#include <array>

namespace baton {

namespace {

/// What Baton does about a finding; each value includes the ones before.
enum class Follows {
    Told,      ///< a log line
    Detected,  ///< a detection is registered and its hooks run
    Recovered, ///< Baton recovers from it
};

/// What a finding is about: one about the replicas is ignored when all of them are in downtime.
enum class About { Server, Replicas };

/// The properties of a code. `%1` in the sentence is the number of replicas, `%2` of those that answer, `%3` of semi-sync clients, `%4` of
/// acknowledgements the master waits for, `%5` the name of its replication group, `%6` why it cannot write, `%7` what makes it a second
/// writer, `%8` the other writer, `%9` the cluster that it left.
struct CodeRow {
    AnalysisCode code;
    QStringView name;
    Follows follows;
    ClusterFilters filters;
    About about;
    QStringView sentence;
};
using Code = AnalysisCode;
using Filters = ClusterFilters;
constexpr std::array kCodes{
    CodeRow{Code::NoProblem, u"NoProblem", Follows::Told, Filters::Masters, About::Server, u"No problem found."},
    CodeRow{Code::DeadMasterWithoutReplicas, u"DeadMasterWithoutReplicas", Follows::Told, Filters::Masters,
            About::Server, u"The master does not respond and has no replicas."},
    CodeRow{Code::DeadMaster, u"DeadMaster", Follows::Recovered, Filters::Masters, About::Server,
            u"The master does not respond and none of its %1 replicas replicates."},
    CodeRow{Code::DeadMasterAndReplicas, u"DeadMasterAndReplicas", Follows::Detected, Filters::Masters, About::Server,
            u"Neither the master nor any of its %1 replicas responds."},
    CodeRow{Code::DeadMasterAndSomeReplicas, u"DeadMasterAndSomeReplicas", Follows::Recovered, Filters::Masters,
            About::Server, u"The master does not respond; %2 of its %1 replicas respond and none of them replicates."},
    CodeRow{Code::UnreachableMasterWithLaggingReplicas, u"UnreachableMasterWithLaggingReplicas", Follows::Detected,
            Filters::Masters, About::Server,
            u"The master does not respond and all %1 replicas lag, though they say that they replicate."},
    CodeRow{Code::UnreachableMaster, u"UnreachableMaster", Follows::Detected, Filters::Masters, About::Server,
            u"The master does not respond, but some of its %1 replicas say that they replicate."},
    CodeRow{Code::MasterSingleReplicaNotReplicating, u"MasterSingleReplicaNotReplicating", Follows::Told,
            Filters::Masters, About::Replicas, u"The master responds, but its only replica does not replicate."},
    CodeRow{Code::MasterSingleReplicaDead, u"MasterSingleReplicaDead", Follows::Told, Filters::Masters, About::Replicas,
            u"The master responds, but its only replica does not."},
    CodeRow{Code::AllMasterReplicasNotReplicating, u"AllMasterReplicasNotReplicating", Follows::Detected,
            Filters::Masters, About::Replicas, u"The master responds, but none of its %1 replicas replicates."},
    CodeRow{Code::AllMasterReplicasNotReplicatingOrDead, u"AllMasterReplicasNotReplicatingOrDead", Follows::Detected,
            Filters::Masters, About::Replicas,
            u"The master responds; %2 of its %1 replicas respond and none of them replicates."},
    CodeRow{Code::LockedSemiSyncMasterHypothesis, u"LockedSemiSyncMasterHypothesis", Follows::Told, Filters::Masters,
            About::Server,
            u"The master waits for %4 semi-sync acknowledgements and has %3 semi-sync clients; it may be locked."},
    CodeRow{Code::LockedSemiSyncMaster, u"LockedSemiSyncMaster", Follows::Recovered, Filters::Masters, About::Server,
            u"The master is locked: it waits for %4 semi-sync acknowledgements and has %3 semi-sync clients."},
    CodeRow{Code::MasterWithTooManySemiSyncReplicas, u"MasterWithTooManySemiSyncReplicas", Follows::Recovered,
            Filters::Masters, About::Server,
            u"The master has %3 semi-sync clients and waits for %4 acknowledgements only."},
    CodeRow{Code::DeadCoMaster, u"DeadCoMaster", Follows::Recovered, Filters::Masters, About::Server,
            u"The co-master does not respond and none of its %1 replicas replicates."},
    CodeRow{Code::DeadCoMasterAndSomeReplicas, u"DeadCoMasterAndSomeReplicas", Follows::Recovered, Filters::Masters,
            About::Server,
            u"The co-master does not respond; %2 of its %1 replicas respond and none of them replicates."},
    CodeRow{Code::UnreachableCoMaster, u"UnreachableCoMaster", Follows::Told, Filters::Masters, About::Server,
            u"The co-master does not respond, but some of its %1 replicas say that they replicate."},
    CodeRow{Code::AllCoMasterReplicasNotReplicating, u"AllCoMasterReplicasNotReplicating", Follows::Told,
            Filters::Masters, About::Replicas, u"The co-master responds, but none of its %1 replicas replicates."},
    CodeRow{Code::DeadIntermediateMaster, u"DeadIntermediateMaster", Follows::Recovered, Filters::IntermediateMasters,
            About::Replicas, u"The intermediate master does not respond and none of its %1 replicas replicates."},
    CodeRow{Code::DeadIntermediateMasterWithSingleReplica, u"DeadIntermediateMasterWithSingleReplica",
            Follows::Recovered, Filters::IntermediateMasters, About::Replicas,
            u"The intermediate master does not respond and its only replica does not replicate."},
    CodeRow{Code::DeadIntermediateMasterWithSingleReplicaFailingToConnect,
            u"DeadIntermediateMasterWithSingleReplicaFailingToConnect", Follows::Recovered,
            Filters::IntermediateMasters, About::Replicas,
            u"The intermediate master does not respond and its only replica cannot connect to it."},
    CodeRow{Code::DeadIntermediateMasterAndSomeReplicas, u"DeadIntermediateMasterAndSomeReplicas", Follows::Recovered,
            Filters::IntermediateMasters, About::Replicas,
            u"The intermediate master does not respond; %2 of its %1 replicas respond and none of them replicates."},
    CodeRow{Code::DeadIntermediateMasterAndReplicas, u"DeadIntermediateMasterAndReplicas", Follows::Detected,
            Filters::IntermediateMasters, About::Replicas,
            u"Neither the intermediate master nor any of its %1 replicas responds."},
    CodeRow{Code::UnreachableIntermediateMasterWithLaggingReplicas, u"UnreachableIntermediateMasterWithLaggingReplicas",
            Follows::Detected, Filters::IntermediateMasters, About::Server,
            u"The intermediate master does not respond and all %1 replicas lag, though they say that they replicate."},
    CodeRow{Code::UnreachableIntermediateMaster, u"UnreachableIntermediateMaster", Follows::Told,
            Filters::IntermediateMasters, About::Server,
            u"The intermediate master does not respond, but some of its %1 replicas say that they replicate."},
    CodeRow{Code::AllIntermediateMasterReplicasFailingToConnectOrDead,
            u"AllIntermediateMasterReplicasFailingToConnectOrDead", Follows::Recovered, Filters::IntermediateMasters,
            About::Replicas,
            u"The intermediate master responds to Baton, but none of its %1 replicas can connect to it."},
    CodeRow{Code::AllIntermediateMasterReplicasNotReplicating, u"AllIntermediateMasterReplicasNotReplicating",
            Follows::Told, Filters::IntermediateMasters, About::Replicas,
            u"The intermediate master responds, but none of its %1 replicas replicates."},
    CodeRow{Code::FirstTierReplicaFailingToConnectToMaster, u"FirstTierReplicaFailingToConnectToMaster", Follows::Told,
            Filters::Masters, About::Server, u"The replica cannot connect to its master."},
    CodeRow{Code::BinlogServerFailingToConnectToMaster, u"BinlogServerFailingToConnectToMaster", Follows::Told,
            Filters::Masters, About::Server, u"The binlog server cannot connect to its master."},
    CodeRow{Code::DeadReplicationGroupMemberWithReplicas, u"DeadReplicationGroupMemberWithReplicas", Follows::Recovered,
            Filters::IntermediateMasters, About::Server,
            u"The member of group %5 does not respond and none of its %1 replicas replicates."},
    CodeRow{Code::NoWriteableMasterStructureWarning, u"NoWriteableMasterStructureWarning", Follows::Recovered,
            Filters::Masters, About::Server,
            u"The master responds and is read-only; no server in the cluster accepts writes."},
    CodeRow{Code::TwoWriteableMasters, u"TwoWriteableMasters", Follows::Detected, Filters::Masters, About::Server,
            u"Two servers of this cluster accept writes: this one %7."},
    CodeRow{
        Code::LockedSemiSyncReplica, u"LockedSemiSyncReplica", Follows::Told, Filters::Masters, About::Server,
        u"The replica applies nothing: its own commits wait for %4 semi-sync acknowledgements, as a master's do, and it has %3 semi-sync clients."},
    CodeRow{Code::UnwritableMaster, u"UnwritableMaster", Follows::Recovered, Filters::Masters, About::Server,
            u"The master responds and cannot write: %6."},
    CodeRow{Code::WriteableReplica, u"WriteableReplica", Follows::Told, Filters::Masters, About::Server,
            u"This replica is writable, and so is %8 above it. Writes to this replica do not reach that server."},
    CodeRow{Code::SeparatedServer, u"SeparatedServer", Follows::Told, Filters::Masters, About::Server,
            u"The server is standalone: it was the master of what is cluster %9 now, and does not replicate."},
    CodeRow{Code::ReplicaOfReplacedMaster, u"ReplicaOfReplacedMaster", Follows::Told, Filters::Masters, About::Server,
            u"The replica gets no new writes: its source was replaced in a recovery."},
};

/// The sentences that differ for a server with one replica.
struct OneReplicaRow {
    AnalysisCode code;
    QStringView sentence;
};
constexpr std::array kSingleReplicaTexts{
    OneReplicaRow{Code::DeadMaster, u"The master does not respond and its only replica does not replicate."},
    OneReplicaRow{Code::DeadMasterAndReplicas, u"Neither the master nor its only replica responds."},
    OneReplicaRow{Code::UnreachableMasterWithLaggingReplicas,
                  u"The master does not respond and its only replica lags, though it says that it replicates."},
    OneReplicaRow{Code::UnreachableMaster,
                  u"The master does not respond, but its only replica says that it replicates."},
    OneReplicaRow{Code::DeadCoMaster, u"The co-master does not respond and its only replica does not replicate."},
    OneReplicaRow{Code::UnreachableCoMaster,
                  u"The co-master does not respond, but its only replica says that it replicates."},
    OneReplicaRow{Code::AllCoMasterReplicasNotReplicating,
                  u"The co-master responds, but its only replica does not replicate."},
    OneReplicaRow{Code::DeadIntermediateMasterAndReplicas,
                  u"Neither the intermediate master nor its only replica responds."},
    OneReplicaRow{
        Code::UnreachableIntermediateMasterWithLaggingReplicas,
        u"The intermediate master does not respond and its only replica lags, though it says that it replicates."},
    OneReplicaRow{Code::UnreachableIntermediateMaster,
                  u"The intermediate master does not respond, but its only replica says that it replicates."},
    OneReplicaRow{Code::AllIntermediateMasterReplicasFailingToConnectOrDead,
                  u"The intermediate master responds to Baton, but its only replica cannot connect to it."},
    OneReplicaRow{Code::AllIntermediateMasterReplicasNotReplicating,
                  u"The intermediate master responds, but its only replica does not replicate."},
};

constexpr bool isInOrder()
{
    for (size_t i = 0; i < kCodes.size(); ++i) {
        if (kCodes[i].code != AnalysisCode(i))
            return false;
    }
    return kCodes.size() == size_t(kLastAnalysisCode) + 1;
}
static_assert(isInOrder(), "every code has its row, in the order of AnalysisCode");

struct StructureName {
    StructureCode code;
    QStringView name;
};
constexpr std::array kStructureCodes{
    StructureName{StructureCode::StatementAndMixedLoggingReplicas, u"StatementAndMixedLoggingReplicasStructureWarning"},
    StructureName{StructureCode::StatementAndRowLoggingReplicas, u"StatementAndRowLoggingReplicasStructureWarning"},
    StructureName{StructureCode::MixedAndRowLoggingReplicas, u"MixedAndRowLoggingReplicasStructureWarning"},
    StructureName{StructureCode::MultipleMajorVersionsLoggingReplicas,
                  u"MultipleMajorVersionsLoggingReplicasStructureWarning"},
    StructureName{StructureCode::NoLoggingReplicas, u"NoLoggingReplicasStructureWarning"},
    StructureName{StructureCode::DifferentGtidModes, u"DifferentGTIDModesStructureWarning"},
    StructureName{StructureCode::ErrantGtid, u"ErrantGTIDStructureWarning"},
    StructureName{StructureCode::NoFailoverSupport, u"NoFailoverSupportStructureWarning"},
    StructureName{StructureCode::NoWriteableMaster, u"NoWriteableMasterStructureWarning"},
    StructureName{StructureCode::NotEnoughValidSemiSyncReplicas, u"NotEnoughValidSemiSyncReplicasStructureWarning"},
    StructureName{StructureCode::IncompleteReplica, u"IncompleteReplicaStructureWarning"},
    StructureName{StructureCode::SharedClusterAlias, u"SharedClusterAliasStructureWarning"},
};

const CodeRow &rowOf(AnalysisCode code)
{
    return kCodes.at(size_t(code));
}

/// For servers with several masters: the masters that the finding's sentence does not mention.
Phrase aboutOtherMasters(const Facts &facts)
{
    Phrases sentences;
    if (!facts.otherMasters.isEmpty())
        sentences << Phrase(u"It replicates from other masters too: %1.").arg(facts.otherMasters.join(u", "));
    if (!facts.multiSourceReplicas.isEmpty())
        sentences << Phrase(
                         u"Of its replicas %1 replicate from other masters too: these are not promoted, and of their "
                         "channels only the one to this server is moved.")
                         .arg(serverNames(facts.multiSourceReplicas));
    return sentences.join(u" ");
}

} // namespace

QString toString(AnalysisCode code)
{
    return rowOf(code).name.toString();
}

QString toString(StructureCode code)
{
    for (const StructureName &row : kStructureCodes) {
        if (row.code == code)
            return row.name.toString();
    }
    return {};
}

ClusterFilters filtersFor(AnalysisCode code)
{
    return rowOf(code).filters;
}

bool isActionable(AnalysisCode code)
{
    return rowOf(code).follows == Follows::Recovered;
}

bool isDetection(AnalysisCode code)
{
    return rowOf(code).follows >= Follows::Detected;
}

bool speaksOfReplicas(AnalysisCode code)
{
    return rowOf(code).about == About::Replicas;
}

/// Why the server should not take writes, or which co-master takes them too.
static Phrase describeWriter(const Facts &facts)
{
    if (facts.otherMaster.isValid())
        return Phrase(u"and %1 (split brain)").arg(facts.otherMaster.toString());
    if (facts.hasHandedOver)
        return QStringLiteral("is no longer the master, and is not read-only");
    return facts.isReplaced || !facts.otherWriter.isValid()
        ? Phrase(u"was replaced in a recovery and is not read-only")
        : Phrase(u"and its co-master %1").arg(facts.otherWriter.toString());
}

Phrase describe(AnalysisCode code, const Facts &facts)
{
    if (code == AnalysisCode::NoProblem && facts.nobodyWrites)
        return Phrase(u"No server is writable: %1 is read-only; baton set-writeable %1 ends that.")
            .arg(facts.key.toString());
    if (code == AnalysisCode::WriteableReplica && !facts.writtenSince.isEmpty())
        return Phrase(
                   u"This old master has new writes: it was writable after a restart, or an account bypassed read_only. The newest "
                   "such transactions are %1, and no other server has them. A rebuild deletes them, and says first whether "
                   "it can save them: baton rebuild %2.")
            .arg(facts.writtenSince, facts.key.toString());
    if (code == AnalysisCode::DeadReplicationGroupMemberWithReplicas && facts.lastCheckValid)
        return Phrase(u"The server has left group %1, so its %2 replicas get no new writes.")
            .arg(facts.groupName, QString::number(facts.countReplicas));
    if (code == AnalysisCode::UnwritableMaster && facts.writeTrouble.text.isEmpty()) // the backend does not keep it
        return QStringLiteral("The master responds and cannot write.");
    const auto *one = std::ranges::find(kSingleReplicaTexts, code, &OneReplicaRow::code);
    Phrases sentences{
        Phrase(facts.countReplicas == 1 && one != kSingleReplicaTexts.end() ? one->sentence : rowOf(code).sentence)
            .arg(facts.countReplicas, facts.countValidReplicas, facts.semiSyncMasterClients,
                 facts.semiSyncMasterWaitForReplicaCount, facts.groupName, facts.writeTrouble.text,
                 describeWriter(facts), facts.otherWriter.toString(), facts.successorCluster),
        aboutOtherMasters(facts)};
    if (!facts.incompleteReplicas.isEmpty())
        sentences
            << Phrase(u"These lack transactions, and will not get them: %1.").arg(facts.incompleteReplicas.join(u", "));
    if (!facts.aliasHolder.isEmpty())
        sentences
            << Phrase(
                   u"Cluster %1 has the alias that this master suggests. Give one of them another alias: set-cluster-alias.")
                   .arg(facts.aliasHolder);
    return sentences.join(u" ");
}

QString Finding::codesText() const
{
    QStringList texts;
    if (code != AnalysisCode::NoProblem)
        texts << toString(code);
    for (const StructureCode warning : structure)
        texts << toString(warning);
    return texts.join(QStringLiteral(", "));
}

} // namespace baton
