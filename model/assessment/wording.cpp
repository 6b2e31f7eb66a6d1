// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assessment.h"
#include "model/text/placeholders.h"

#include <QRegularExpression>
#include <algorithm>
#include <array>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

struct WordingRow {
    QStringView code, text;
};

// A row that is only a placeholder passes on a sentence from the analysis, a planner, a job or the doctor.
// clang-format off
constexpr auto kWordings = std::to_array<WordingRow>({
    // Problems
    {u"no-quorum", u"This node has no raft quorum. The other nodes may have one, and may have promoted another server."},
    {u"no-master", u"The cluster has no master."},
    {u"server-down", u"%1 does not respond."},
    {u"analysis", u"%1: %2"},
    {u"split-brain", u"%1: %2"},
    {u"replaced-by-hand", u"%2 has become the master in place of %1, and Baton makes no other server writable."},
    {u"also-promoted", u"%1 has become a writable master too."},
    {u"master-may-write", u"%2 was still writable after the promotion of %1."},
    {u"replica-remains", u"%1 still replicates from %2."},
    {u"promoted-lacks", u"%1 lacks transactions of %2."},
    {u"promotion-in-part", u"%1 still has a source, or is read-only."},
    {u"stranger", u"%1 has other data than the cluster, so Baton leaves it alone."},
    {u"fenced", u"%1"},
    {u"master-read-only", u"%1 is read-only."},
    {u"alone-read-only", u"%1 is read-only, and has neither a source nor replicas."},
    {u"commits-wait", u"Commits on the master wait, because no replica acknowledges them."},
    {u"recovery-pending", u"%1"},
    {u"recovery-blocked", u"Baton does not act: %1"},
    {u"failover-blocked", u"Baton would not fail over: %1"},
    {u"backend-unavailable", u"Baton does not act without its backend: %1"},
    {u"failover-unproven", u"Baton would not fail over, because it could not prove that nothing is lost."},
    {u"failover-risk", u"%1"},
    {u"shares-host", u"The master shares the host %1 with %2, so Baton cannot fail over if that host is lost."},
    {u"shares-environment", u"The master shares the environment %1 with %2, so Baton cannot fail over if that environment is lost."},
    {u"shares-data-center", u"The master shares the data centre %1 with %2, so Baton cannot fail over if that data centre is lost."},
    {u"not-protected", u"The cluster is %1: %2."},
    {u"binlog-formats", u"The replicas of %1 have different binlog formats."},
    {u"versions", u"The replicas of %1 run different major versions."},
    {u"no-logging-replica", u"No replica of %1 logs what it replicates."},
    {u"gtid-modes", u"%1 and its replicas have different GTID modes."},
    {u"no-gtid", u"Not all replicas of %1 use GTID, and there is no Pseudo-GTID."},
    {u"semi-sync-timed-out", u"%1 replicates asynchronously, because too few replicas acknowledge."},
    {u"errant-replica", u"A replica of %1 has errant transactions."},
    {u"incomplete-replica", u"These replicas of %1 lack transactions, and will not get them: %2."},
    {u"alias-taken", u"Cluster %2 has the alias that %1 suggests."},
    {u"replica-down", u"The replica %1 does not respond."},
    {u"sql-error", u"%2"},
    {u"not-replicating", u"%2"},
    {u"connecting", u"%1 is still connecting to its source."},
    {u"lag", u"%1 lags by %2 s."},
    {u"errant", u"%1 has transactions that its source lacks: %2."},
    {u"skipped", u"%2"},
    {u"starts-writable", u"%1 was seen to start writable, so as the master it would not be protected."},
    {u"connection-limit", u"%1 refuses new clients, because max_connections is used up."},
    {u"offline-mode", u"%1 refuses clients, because offline_mode is on."},
    {u"member-not-online", u"%1 is %2 in its replication group."},
    {u"repair-pending", u"%2"},
    {u"repair-failing", u"The repair of %1 keeps failing. %2"},
    {u"unfinished-rebuild", u"%2"},
    {u"old-master-written", u"The old master %1 has new writes that no other server has: %2. It was writable after a restart, "
        "or an account bypassed read_only."},
    {u"old-master-down", u"The old master %1 does not respond."},
    {u"old-master-commits-wait", u"The old master %1 is still writable, and commits wait there."},
    {u"old-master-writable", u"The old master %1 is still writable."},
    {u"old-master-detached", u"The old master %1 does not replicate yet."},
    {u"old-master-cannot-rejoin", u"The old master %1 cannot rejoin: %2"},
    {u"lost-replica-down", u"The replica %1 was lost in a failover, and does not respond."},
    {u"lost-replica", u"The replica %1 was lost in a failover, and does not replicate from the new master."},
    {u"lost-replica-cannot-rejoin", u"The replica %1 was lost in a failover, and cannot rejoin: %2"},
    {u"wrong-route", u"%1"},
    {u"lost-transactions", u"The failover from %1 has lost at least %2, and nobody has acknowledged it."},
    {u"hook-failed", u"%2, in the recovery of %1."},
    {u"hooks-not-undone", u"The switchover from %1 was rolled back, but not its hooks in %2."},
    {u"job-failed", u"%1"},
    {u"job-paused", u"%1"},
    {u"record-unreadable", u"Baton cannot tell whether there are losses, failed hooks or paused jobs: %1"},
    {u"not-probed", u"Baton has not probed %1 yet."},
    {u"cannot-probe", u"%1 is running, but Baton cannot read its state."},
    {u"reset-replica", u"The replica %1 has no source, because its replication was reset."},
    {u"reset-replica-cannot-rejoin", u"The replica %1 has no source, and cannot rejoin: %2"},
    {u"detached-replica", u"The replica %1 is detached from its source."},
    {u"promotion-unfinished", u"A failover has chosen %2 to replace %1, and has left the promotion to you, because "
        "ApplyMySQLPromotionAfterMasterFailover is off."},
    {u"failover-running", u"Baton is replacing %1 with %2."},
    {u"switchover-running", u"A switchover from %1 to %2 is running."},
    {u"rebuild-running", u"%1 is being rebuilt."},
    {u"change-running", u"A change is running: %1"},
    {u"plan-overdue", u"This plan has still not ended: %1"},
    // Of Baton itself
    {u"brake-engaged", u"No automatic recovery starts: %1"},
    {u"node-down", u"The Baton node %1 is down, or cut off. Failovers need a majority of the nodes."},
    // Only in previews
    {u"two-writers", u"More than one server is writable: %1."},
    {u"leaves-cluster", u"%1 does not replicate in this cluster."},
    {u"protected", u"The cluster is protected (%1)."},
    {u"unprotected", u"The cluster is not protected."},
    // Why a planner refuses
    {u"unproven", u"the durability policy %1 allows no failover without proof that nothing is lost: %2"},
    {u"would-lose", u"%1 is the best replica, and lacks at least %2"},
    {u"above-loss-limit", u"%1 is the best replica, and would lose at least %2, which MaxLostTransactions forbids"},
    {u"holders-down", u"the last commits of %1 may be only on replicas that do not respond (MaxLostTransactions is 0): %2"},
    {u"holders-restarted", u"the last commits of %1 may have been lost in the restart of %2"},
    {u"lost-gtids", u"%1 has lost GTIDs that its replicas have, so they miss what it has written since: %2"},
    {u"strands-replicas", u"%1 replicates without GTID, so these replicas could not follow it: %2"},
    {u"writable-replica", u"%1 is a writable replica, and somebody may have promoted it"},
    {u"needs-rebuild", u"it has %3 that %2 lacks: %4"},
    // Dangers of a change
    {u"destroys", u"This deletes data on %1 permanently."},
    {u"loses", u"This loses %1."},
    {u"may-lose", u"This may lose transactions."},
    {u"skips", u"%1 will lack the rows of the skipped transaction."},
    {u"adds-writer", u"More than one server will be writable."},
    {u"blocks-commits", u"Commits will wait."},
    {u"stops-writes", u"Writes will stop."},
    {u"allows-writes", u"%1 will accept writes."},
    {u"ends-protection", u"The cluster will no longer be protected."},
    {u"resets-replication", u"%1 will forget its source and its position."},
    // Actions
    {u"start-if-unsupervised", u"Wait. If %1 stops after its copy and nothing restarts it, start it."},
    {u"await-plan", u"Wait, and do not change these servers by hand meanwhile."},
    {u"await-hook", u"Baton waits for a hook in %1. Do not change these servers by hand meanwhile."},
    {u"check-plan", u"See in Baton's log which step or hook the plan waits for. If no Baton runs, start it: it finishes the plan, or rolls it back."},
    {u"check-hook", u"A hook in %1 has not ended. Baton's log has its command: find out what it waits for."},
    {u"finish-promotion", u"Keep %1 down or read-only, and finish the promotion unless your hooks are about to."},
    {u"catch-up-first", u"%1 is back, and is ahead of %2. Keep both read-only until %2 has caught up."},
    {u"check-not-promoted", u"First make sure that no application uses it as the master."},
    {u"fix-sql-error", u"Remove the cause on %1 with sql_log_bin=0, and then start replication."},
    {u"acknowledge-elsewhere", u"Start or repair a replica that runs elsewhere, and move it directly below the master."},
    {u"spare-waiting-commits", u"Waiting commits use them up, and Baton makes room for a replica. Do not kill these sessions."},
    {u"free-connections", u"Look for idle or blocked sessions with SHOW PROCESSLIST, or raise max_connections."},
    {u"find-binlogs", u"Move it below a server that still has the binary logs that it needs."},
    {u"remedy", u"%1"},
    {u"wait", u"Wait. Baton goes on by itself."},
    {u"remove-cause", u"Remove the cause. Baton tries again within 30 s."},
    {u"remove-this-cause", u"Baton's repair keeps failing, so remove the cause. %1"},
    {u"ask-doctor", u"`baton doctor` has the details."},
    {u"start-server", u"Start %1, or restore the network to it."},
    {u"fix-error", u"Fix this: %1"},
    {u"fix-first", u"Fix that first."},
    {u"fix-in-time", u"Fix that before the master fails; `baton doctor` has the details."},
    {u"fix-and-wait", u"Fix that cause. Baton keeps trying."},
    {u"fix-or-copy-rows", u"Fix that, or copy from it the rows that you still need."},
    {u"prepare", u"%1 `baton prepare %2` shows what the servers' settings lack, and corrects them."},
    {u"check-failovers", u"Find out why its masters fail, then acknowledge those failovers."},
    {u"check-network", u"Check that the network is not at fault."},
    {u"check-no-other-master", u"If another server has become the master, keep this one read-only."},
    {u"check-stop", u"Fix the cause, or make sure that nobody has stopped it on purpose."},
    {u"order-again", u"Fix the cause and order the job again. If you no longer need it, abort it."},
    {u"rejoin-or-forget", u"Rejoin it, or run `%1` if it has left the cluster on purpose."},
    {u"start-or-forget", u"Start it, or run `%1` if it has left the cluster on purpose."},
    {u"copy-rows", u"Copy from it the rows that you still need."},
    {u"preview-rejoin", u"`%1 --dry-run` asks the servers whether it can rejoin."},
    {u"ask-leader", u"Keep both read-only. `baton explain` asks the leader, which can compare their transactions."},
    {u"restore-replica", u"End the downtime of a replica, or let one replicate again."},
    {u"check-pause", u"Fix the cause, or make sure that nobody has paused it on purpose."},
    {u"check-locks", u"Look there for a lock or a long transaction."},
    {u"check-other-nodes", u"Do not release waiting commits or make a server writable yet. Run `baton status` on the other nodes, or "
        "make sure that their hosts are off and stay off. That they do not respond is no proof."},
    {u"leave-shadow-mode", u"Restart Baton without --noop."},
    {u"choose-master", u"Keep the master that the applications write to, which is usually the one with the replicas (%1 has %2). "
        "Make the other one read-only, with `%3` or `%4`. If they are separate on purpose, give each cluster its own alias."},
    {u"name-master", u"If the applications must not use %1, run `%2`. Otherwise confirm that it is the master."},
    {u"confirm-master", u"Confirm that %1 is the master. If you make %2 writable instead, it lacks what %1 has written."},
    {u"gives-up-transactions", u"It gives up those transactions of %1, which may have been acknowledged."},
    {u"stop-stranger", u"Stop %1, so that Baton replaces it."},
    {u"forget-if-reused", u"If it has another job now, run `%1`."},
    {u"accepts-other-data", u"Its data then counts as the cluster's, and the replicas need a rebuild."},
    {u"check-rebuild", u"The rebuild has failed or was interrupted; Baton's log has the reason. If you know that the copy is whole, run `%1`."},
    {u"rebuild-or-compare", u"Rebuild it. Or make sure that its data equals the master's, and then run `%1`."},
    {u"kill-server", u"If that lasts, stop it with kill -9. Do not kill its sessions, shut it down or switch semi-sync off: "
        "clients would be told that those commits have succeeded."},
    {u"keep-relay-log", u"If %1 still runs, restore the network to it. Otherwise start %2 first, or copy the relay log files of %1 to "
        "another directory before you start it: its start can delete the only copy of the last commits."},
    {u"configure-read-only", u"Make sure that its my.cnf has read_only=ON, and restart it while it is a replica."},
    {u"rejoin-somewhere", u"If it has left a cluster, keep it read-only, and use `baton rejoin %1 --to MASTER`."},
    {u"recover-rows", u"Recover the rows that you need, then acknowledge the failover."},
    {u"replace-hook", u"Baton does not run it again. Do by hand what is still needed for today's master, then acknowledge the recovery."},
    {u"undo-hooks", u"They may have cut applications off from the master. Undo by hand what they have changed, then acknowledge the switchover."},
    // Drains
    {u"drain-not-safe", u"It is not safe to switch off %1, although a drain was ordered."},
    {u"undrain-blocked", u"%1 is undrained, but not back in service."},
    {u"drain-overdue", u"The drain of %1 has lasted longer than the expected %2."},
    {u"end-or-extend-drain", u"Run `baton undrain %1`, or `baton drain %1` to extend it."},
    {u"undrain-replica", u"%1 is drained, so it does not acknowledge. Once it runs, `baton undrain %1` ends that. Or start or add another replica."},
    {u"drain-read-only", u"Baton cannot read the my.cnf of %1. Without read_only=ON there, it accepts writes for a moment after its restart."},
    {u"drain-switchover", u"Switch over from %1 to %2."},
    {u"drain-move", u"Move %1 below %2."},
    {u"drain-no-move", u"No master and no replica has to move."},
    {u"drain-alone", u"Afterwards %1 commits alone. The cluster is not protected, and Baton does not replace its master."},
    {u"drain-no-candidate", u"Afterwards no replica could take over from %1."},
    {u"drain-unhealthy", u"The drain does not count on %1. %2"},
    {u"drain-downtime", u"The drain does not count on %1, which is in a downtime of %2 (%3)."},
    {u"drain-one-host", u"Afterwards only replicas on the host of %1 acknowledge, so Baton cannot fail over if that one is lost."},
    {u"drain-one-environment", u"Afterwards only replicas in the environment of %1 acknowledge, so Baton cannot fail over if that one is lost."},
    {u"drain-one-site", u"Afterwards only replicas in the data centre of %1 acknowledge, so Baton cannot fail over if that one is lost."},
    {u"drain-my-cnf", u"Unless the my.cnf of %1 has %2=OFF, it acknowledges for a moment after its restart. "
        "If the master fails just then, the failover may be refused or lose commits."},
    {u"drain-starts-writable", u"%1 starts writable. Set read_only=ON in its my.cnf before you restart it."},
    {u"drain-unplaced-nodes", u"Baton does not know the data centre of its own hosts %1, and assumes that they stay up."},
    {u"drain-shared", u"There is also a drain of %1 by %2 (%3). Its servers stay drained until `baton undrain %4` has ended it."},
    {u"drain-backend", u"%1 holds Baton's backend. Move the backend first."},
    {u"drain-other-writer", u"%1 is a co-master, or a replica that applications write to. Move its writes and its replicas by hand."},
    {u"drain-group-writer", u"%1 is the writer of its group, which Baton does not move. Make another member the primary."},
    {u"drain-group-quorum", u"Only %1 of the group's %2 members would remain, which is no majority."},
    {u"drain-strict", u"No replica would be left to acknowledge for %1, which the durability policy strict requires. Add one, or undrain one."},
    {u"drain-no-healthy-candidate", u"No healthy replica could take over from %1. Repair one, or switch over by hand."},
    {u"drain-semi-sync", u"%1 would have %2 semi-sync replicas, and waits for %3. Undrain one, enable semi-sync on another, or disable it there."},
    {u"drain-unknown-site", u"The data centre of %1 is unknown, so it may go off too. Give it one, or forget it."},
    {u"drain-needs-consent", u"The cluster would lose its protection or its last candidate. "
        "Bring another replica back, undrain one, or repeat the drain with --allow-unprotected."},
    {u"drain-new-master", u"%1 is a master that this drain was not confirmed to move. Repeat the drain to move it."},
    {u"drain-new-replica", u"%1 has come below a drained server. Repeat the drain to move it."},
    {u"drain-paused", u"Failover is paused, so nothing moves until `baton resume %1`."},
    {u"drain-job", u"Job %1 is active in this cluster. Wait for it, or abort it."},
    {u"drain-rebuild", u"The rebuild of %1 needs %2. The drain goes on when it has ended."},
    {u"drain-stopped", u"The drain has stopped. %1 Check that, and repeat the drain to go on."},
    {u"drain-quorum", u"Only %1 of Baton's %2 raft nodes would remain, which is no quorum. Start or undrain another one."},
    {u"drain-last-node", u"%1 has Baton's last node. Start one elsewhere, or drain its servers one by one."},
    {u"drain-old-node", u"A node of Baton is too old to know drains. Upgrade all nodes first."},
    {u"drain-leader", u"The leader is on %1, and hands over to another node."},
    {u"drain-busy", u"A change is running."},
    {u"drain-queued", u"It waits for its turn."},
    {u"drain-acknowledges", u"%1 can still acknowledge commits."},
    {u"drain-below-old-master", u"%1 was off during a switchover, and Baton has yet to move it below the new master."},
    {u"drain-awaits-protection", u"The cluster is not protected yet."},
    {u"drain-reader", u"A proxy or store still has %1 as a reader."},
    {u"drain-sessions", u"The sessions of readers get RollingRestartDrainSeconds to end."},
    {u"undrain-detached", u"%1 does not replicate in this cluster. Run `baton rejoin %1`."},
    {u"undrain-stopped", u"Replication is stopped on %1. Unless that is on purpose, fix any error and run `baton start-replica %1`."},
    {u"undrain-errant", u"The old master %1 has errant transactions, as after a restart without read_only. `baton explain %1` says what to do."},
    {u"undrain-writable", u"The replica %1 is writable, which would block a failover. Make it read-only."},
    {u"undrain-behind", u"%1 has not caught up yet."},
    {u"undrain-semi-sync", u"The semi-sync settings of %1 are not restored yet."},
    {u"undrain-node", u"Baton's node on %1 is not back yet."},
    {u"undrain-reader", u"%1 is not a reader again yet."},
    // Prices
    {u"not-possible-yet", u"`%1` is not possible yet: %2"},
    {u"failover-needs-io-thread", u"Baton cannot fail over until you start a replica's IO thread. That failover can lose writes."},
    {u"failover-may-lose", u"The failover that follows can lose the master's last writes."},
    {u"failover-loses", u"The failover that follows loses at least %1."},
    {u"may-lose-rows", u"It can lose acknowledged rows, and leaves two masters if %1 still runs."},
    {u"may-add-master", u"If the cluster has had another master, this can make a split brain, and rows may be missing."},
    {u"deletes-data-again", u"It deletes all data there. Make sure first that the previous hook or clone has ended."},
    {u"deletes-data", u"It deletes all data there, including what only that server has."},
});
// clang-format on

} // namespace

QString toClause(const Wording &wording)
{
    const auto *row = std::ranges::find(kWordings, wording.code, &WordingRow::code);
    Q_ASSERT(wording.code.isEmpty() || row != kWordings.end());
    return row == kWordings.end() ? wording.code.toString() : withArguments(row->text, wording.args);
}

QString toText(const Wording &wording)
{
    QString text = toClause(wording);
    if (!text.isEmpty() && !text.endsWith(u'.') && !text.endsWith(u';'))
        text += u'.';
    static const QRegularExpression word(u"^[a-z]+ "_s); // the names of servers and commands keep their case
    return text.contains(word) ? text.replace(0, 1, text.front().toUpper()) : text;
}

} // namespace baton
