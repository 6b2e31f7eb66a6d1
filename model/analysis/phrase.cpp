// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/phrase.h"
#include "model/text/placeholders.h"

#include <algorithm>
#include <array>

namespace baton {

namespace {

struct Row {
    QStringView code;
    QStringView text;
};
constexpr std::array kRows{
    // Why a gate is closed.
    Row{u"no-recovery", u"there is no recovery for %1 on %2"},
    Row{u"make-read-only", u"%1 was replaced: Baton makes it read-only, and tries until it holds"},
    Row{u"opened-again", u"%1 was replaced, and somebody made it writable again: Baton leaves it so"},
    Row{u"may-be-meant", u"%1 may accept writes on purpose, so Baton leaves it so"},
    Row{u"not-chosen", u"Baton does not know whether %1 is to accept writes"},
    Row{u"in-downtime", u"%1 is in downtime until %2"},
    Row{u"replicas-in-downtime", u"every replica of %2 is in downtime"},
    Row{u"in-maintenance", u"%1 is in maintenance"},
    Row{u"not-leader", u"this node is not the leader; the leader recovers"},
    Row{u"no-quorum", u"no raft quorum: %1"},
    Row{u"backend-away", u"the backend does not respond, so the recovery could not be recorded"},
    Row{u"not-fenced", u"the backend does not respond, so Baton does not make %1 read-only"},
    Row{u"disabled", u"recoveries are disabled globally (disable-global-recoveries)"},
    Row{u"paused", u"%1 has paused automatic failover (%2)"},
    Row{u"paused-until", u"%1 has paused automatic failover until %3 UTC (%2)"},
    Row{u"braked", u"the failover brake engaged at %1 UTC, because %2 masters failed within a short time"},
    Row{u"not-named", u"%1 does not name cluster %2 (alias %3)"},
    Row{u"nobody-asked", u"no replica has been asked yet whether %1 is down"},
    Row{u"not-standing", u"the master has been found dead for %1; FailureConfirmationMilliseconds asks for %2"},
    Row{u"may-be-stalled", u"%1 may only be stalled; Baton waits %2 more (%3)"},
    Row{u"replica-restarts",
        u"%1 is being restarted, and may be the only replica with the last acknowledged commits; Baton waits %2 more for it"},
    Row{u"group-decides", u"%1 belongs to a group, which chooses its writable servers itself"},
    Row{u"site-closes",
        u"a raft node does not respond, and may be cut off together with %1; FenceMasterOnIsolation gives it %2 to make that read-only"},
    Row{u"no-witness-left",
        u"no replica could confirm whether %1 is down: they are in downtime, stopped or unreachable"},
    Row{u"settling", u"this has been so for %1; Baton acts when it stays so for %2"},
    Row{u"not-set", u"%1 is not set"},
    Row{u"locked", u"a session has locked the tables of %1, and no other master would change that"},
    Row{u"unacknowledged", u"no replica acknowledges what %1 commits, so none is known to have it"},
    Row{u"recovery-running", u"a recovery of %1 is running"},
    Row{u"recovered-lately", u"recovery %1 blocks another one of cluster %2 for %3 (RecoveryPeriodBlockSeconds)"},
    Row{u"noop", u"Baton runs with --noop: the plan is recorded and nothing is changed"},
    Row{u"noop-test",
        u"Baton runs with --noop: it would restart the IO thread of %1 to learn whether the master is dead; the plan is "
        u"recorded and nothing is changed"},
    // What opens it.
    Row{u"set-it", u"set %1 to true"},
    Row{u"set-seconds", u"set %1 to how long that may last, or replace the master yourself: recover -i %2"},
    Row{u"start-acknowledging", u"start or add a replica that can acknowledge"},
    Row{u"start-one-of", u"start replication on one of %1"},
    Row{u"semi-sync-off",
        u"in an emergency, set rpl_semi_sync_master_enabled (rpl_semi_sync_source_enabled) to OFF on the master, after which a "
        u"failover can lose commits"},
    Row{u"verify-restored",
        u"first make sure that no other server was promoted, because Baton's records were restored"},
    Row{u"goes-alone",
        u"Baton's leader lets the master commit alone after a few seconds; without a leader, first make sure that no "
        u"other server was promoted, then set rpl_semi_sync_master_enabled "
        u"(rpl_semi_sync_source_enabled) to OFF there, after which a failover can lose commits"},
    Row{u"leave-strict",
        u"in an emergency, set Durability to lossless and reload, because under strict Baton switches semi-sync on again; the master "
        u"then commits alone, and is not replaced until a replica has caught up"},
    Row{u"end-downtime", u"end the downtime, or force the recovery"},
    Row{u"end-maintenance", u"end the maintenance, or force the recovery"},
    Row{u"restore-quorum",
        u"the other nodes may have promoted another server, so rule that out before you release commits or make a server "
        u"writable; start the other raft nodes, or fix the network to them"},
    Row{u"restore-backend", u"restore the backend database"},
    Row{u"enable", u"enable-global-recoveries, or force the recovery"},
    Row{u"resume", u"resume-failover -alias %1, or force the recovery"},
    Row{u"release-brake", u"check the network, then release-failover-brake -alias %1, or -alias '*' for all clusters"},
    Row{u"name-it", u"add the cluster to %1, or recover it once: recover -i %2"},
    Row{u"acknowledge", u"acknowledge that recovery, or force this one"},
    Row{u"stop-waiting",
        u"set rpl_semi_sync_master_enabled (rpl_semi_sync_source_enabled) to 0 there; a master needs it, a replica does not"},
    Row{u"office",
        u"set-read-only -i %1 ends that; it lacks the new master's writes, so rejoin it before you switch back"},
    Row{u"switch-back",
        u"if it is to be the master again, switch over to it: graceful-master-takeover-auto -i %1 -d %1"},
    Row{u"close-it", u"set-read-only -i %1 ends that; if it is on purpose, a downtime silences this"},
    Row{u"close-master",
        u"set-read-only -i %1 ends that; a downtime silences this, but then Baton does not recover when %1 dies"},
    Row{u"take-back",
        u"rejoin -i %1 makes it a replica of the new master; if it is to stay alone, forget it (forget -i %1), or a downtime silences this"},
    Row{u"choose-master",
        u"make one of them read-only (set-read-only); if they are separate on purpose, give each cluster its own alias"},
    Row{u"rejoin-replica", u"rejoin -i %1 moves it to the new master"},
    Row{u"allow-writes", u"set-writeable -i %1 makes it writable; after a fence, use unfence instead"},
    // What the evidence says.
    Row{u"answers", u"%1 responds"},
    Row{u"refuses", u"%1 is up, but refuses Baton: %2"},
    Row{u"waits", u"%1 is up: it responds over a new connection, but a query hangs: %2"},
    Row{u"trying-anew", u"a new connection to %1 is being tried"},
    Row{u"not-asked", u"%1 has not been asked yet"},
    Row{u"ask-again", u"%1 has to be asked again"},
    Row{u"void", u"what is known of %1 is older than Baton's start, suspension or clock jump %2 ago"},
    Row{u"not-known", u"%1 is not known in cluster %2"},
    Row{u"lives", u"%1 does not respond to Baton, but is up: %2"},
    Row{u"no-replicas", u"%1 has no replicas that could confirm whether it is down"},
    Row{u"no-witness", u"no replica of %2 responds to Baton"},
    Row{u"witnesses-in-downtime", u"every replica of %2 that responds is in downtime"},
    Row{u"never-answered", u"%1 has never responded to Baton, so its silence proves nothing"},
    Row{u"yet-to-be-heard", u"%1 of %2 replicas of %3 have not responded yet: %4"},
    Row{u"all-testify", u"no replica that was asked can reach %2: %3"},
    Row{u"cannot-testify", u"%1 cannot tell whether %2 is down"},
    Row{u"cannot-know", u"not counted, because they cannot confirm it: %1"},
    Row{u"ask-after-test", u"an IO thread was restarted and did not connect; %1 must be asked again"},
    Row{u"tested", u"%1; no other replica that was asked receives anything from the master"},
    Row{u"some-say-gone", u"%1 of %2 replicas asked report that %3 is down; the others: %4"},
    Row{u"test-later", u"the next IO thread may be restarted as a test in %1"},
    Row{u"no-test", u"no IO thread may be restarted as a test"},
    // What keeps a replaced master from being read-only.
    Row{u"in-the-way", u"%1 is not read-only yet; in the way: %2"},
    // What an operator may do about it.
    Row{u"clear-the-way",
        u"stop the server with kill -9, because KILL or a shutdown can report waiting commits as successful"},
    Row{u"let-in", u"restore Baton's access"},
    Row{u"end-lock",
        u"SHOW PROCESSLIST on %1 shows which session holds the lock, such as a backup, FLUSH TABLES WITH READ LOCK or an old dump "
        u"thread: end it, or wait"},
    Row{u"restore-connection", u"restore the connection between Baton and %1"},
    Row{u"check-network", u"check Baton's own network first"},
    Row{u"end-a-downtime", u"end the downtime of a replica, or force the failover"},
    Row{u"check-name", u"check the name and the grants under which Baton knows it"},
    Row{u"start-replication", u"start its replication (or restore Baton's access), or put it into downtime"},
    Row{u"make-sure", u"make sure that the master is dead, then force the failover"},
};

} // namespace

QString toText(const Phrase &phrase)
{
    const auto row = std::find_if(kRows.begin(), kRows.end(), [&](const Row &r) { return r.code == phrase.code; });
    Q_ASSERT_X(row != kRows.end(), "toText", qPrintable(phrase.code));
    return withArguments(row->text, phrase.args);
}

QString toText(const Phrases &phrases)
{
    QStringList parts;
    for (const Phrase &phrase : phrases)
        parts << toText(phrase);
    return parts.join(QStringLiteral("; "));
}

Phrases say(const char *code, const QStringList &args)
{
    return {{QString::fromLatin1(code), args}};
}

QStringList phraseCodes()
{
    QStringList codes;
    for (const Row &row : kRows)
        codes << row.code.toString();
    return codes;
}

} // namespace baton
