// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Each problem as a sentence, with the operations that end it.
import { h } from './dom.js';
import { THREAD, address, errorText, hasSqlError, isCurrent, isLost, isOutage, isReplica, levelText, serverVerdict, verdict } from './health.js';
import { durationText, phraseText, serviceText, t, timeText } from './i18n.js';
import { jobAction, jobTitle } from './jobs.js';
import { clusterAction, remedyOf, serverAction } from './operations.js';
import { actionButton, badge, list, note, serverLink } from './parts.js';
import { counted, isSwitch } from './problems.js';
import { lineText } from './statement.js';

/** @typedef {{key?: Key, sentence: string, details?: Child[], actions?: Action[]}} Description */

/** @param {Finding} finding @param {Cluster} cluster @returns {Description} */
function describeFinding(finding, cluster) {
  const { analysis, evidence } = finding;
  const { gate } = evidence;
  const key = analysis.AnalyzedInstanceKey;
  const isDown = isOutage(finding) && !analysis.IsDowntimed;
  const isWaiting = isDown && gate?.gate !== 'recovery-in-progress';
  const remedy = gate && remedyOf(gate, key, cluster);
  const hasNoRecovery = gate?.whySaid?.[0].code === 'no-recovery';
  const reason = hasNoRecovery && isDown ? evidence : gate;
  const structure = isDown ? [] : (analysis.StructureAnalysis ?? []).map(code => phraseText([{ code, args: [] }], code));
  // The structure warning says the same, without a command.
  const description = structure.length ? analysis.Description.replace(/^No problem found\. ?|^No server is writable: .*/, '') : analysis.Description;
  const kinds = isWaiting ? [analysis.IsActionableRecovery && 'recover', analysis.IsMaster && 'force-master-failover'] : [];
  return {
    key,
    sentence: [serviceText(description), ...structure].join(' ').trim(),
    details: reason?.why ? [
      isWaiting && h('h3', t('Why no failover?')),
      (isDown || !hasNoRecovery) && note(phraseText(reason.whySaid, reason.why)),
      !remedy && !isSwitch(gate ?? {}) && note(phraseText(reason.remedySaid, reason.remedy)),
    ] : [],
    actions: [...remedy ? [remedy] : [], ...kinds.flatMap(kind => (kind ? serverAction(kind, key, cluster) : []))],
  };
}

/** @param {Instance} server @returns {string[]} the sentence, and then the kinds of operation */
function serverTrouble(server) {
  if (isLost(server)) {
    return isCurrent(server) ? [t('The server left the cluster in a failover, and has not rejoined it.'), 'rejoin']
      : [t('The server left the cluster in a failover, and is unreachable.')];
  }
  if (server.IsDowntimed) {
    return [t('The server is in downtime until %1 (%2: %3).', timeText(server.DowntimeEndTimestamp), server.DowntimeOwner, server.DowntimeReason), 'end-downtime'];
  }
  if (!server.IsLastCheckValid) return [t('The server is unreachable. It last responded on %1.', timeText(server.LastSeenTimestamp))];
  if (!server.IsRecentlyChecked) return [t('Baton has not checked the server recently.')];
  if (isReplica(server)) {
    if (hasSqlError(server)) return [t('The SQL thread has stopped with an error. Fix its cause, and start replication.'), 'start-replica', 'skip-query'];
    if (server.ReplicationSQLThreadState !== THREAD.running) return [t('The SQL thread is stopped, so the replica applies nothing.'), 'start-replica'];
    if (server.ReplicationIOThreadState <= THREAD.stopped) return [t('The IO thread is stopped, so the replica receives nothing.'), 'start-replica'];
    if (server.ReplicationIOThreadState !== THREAD.running) return [t('The replica cannot connect to %1.', address(server.MasterKey))];
  }
  /** @type {Record<string, string>} */
  const sentences = {
    replication_lag: t('The replica lags by %1.', durationText(server.ReplicationLagSeconds.Int64 * 1_000)),
    errant_gtid: t('The replica has transactions that its master lacks.'),
    group_replication_member_not_online: t('The server is not online in its group.'),
  };
  return [server.Problems.map(code => sentences[code] ?? code).join(' ') || serverVerdict(server, false).text];
}

/** @param {Instance} server @param {Cluster} cluster @returns {Description} */
function describeServer(server, cluster) {
  const [sentence, ...kinds] = serverTrouble(server);
  const quoted = isCurrent(server) && (errorText(server.LastSQLError) || errorText(server.LastIOError) || server.GtidErrant);
  return { key: server.Key, sentence, details: [quoted && h('code', quoted)], actions: kinds.map(kind => serverAction(kind, server.Key, cluster)) };
}

/** @param {Job} job @returns {Description} */
function describeJob(job) {
  const status = serviceText(job.status).replace(/[.。]$/, '');
  if (job.state !== 'paused') return { sentence: t('%1 was not completed: %2.', jobTitle(job), status) };
  return { sentence: t('%1 is paused: %2.', jobTitle(job), status), actions: [jobAction('resume-job', job), jobAction('abort-job', job)] };
}

/** @param {Problem} problem @param {Cluster} cluster @returns {Description} */
function describe({ finding, server, job, pause, statement, rules }, cluster) {
  if (finding) return describeFinding(finding, cluster);
  if (server) return describeServer(server, cluster);
  if (job) return describeJob(job);
  if (pause) {
    const until = pause.end ? t('It resumes at %1.', timeText(pause.end)) : '';
    return { sentence: `${t('Failover is paused (%1: %2).', pause.owner, pause.reason)} ${until}`, actions: [clusterAction('resume-failover', cluster)] };
  }
  if (statement) {
    const causes = statement.lines.filter(line => line.kind === 'warning' || (line.kind === 'blocker' && !isSwitch(line)));
    return { sentence: lineText(causes.find(line => line.kind === 'blocker') ?? causes.at(-1) ?? statement.lines[0]) };
  }
  return { sentence: t('Doctor has critical results: %1.', rules?.join(', ') ?? '') };
}

/** @param {Problem} problem @param {Cluster} cluster */
export function problemText(problem, cluster) {
  const { key, sentence } = describe(problem, cluster);
  return key ? `${address(key)}: ${sentence}` : sentence;
}

/** @param {Context} context @param {Level} level @param {Description} description */
const problemCard = (context, level, { key, sentence, details = [], actions = [] }) => h(`div.card.problem.${level}`, [
  h('div', [h('p', [key && serverLink(key), key && ': ', sentence]), ...details]),
  actions.length > 0 && h('div.row', actions.map(action => actionButton(context, action))),
]);

/**
 * Without the statement, which stands above.
 * @param {Context} context @param {ClusterState} state
 */
export function problemList(context, { problems, cluster }) {
  const listed = problems.filter(one => !one.statement);
  return listed.length > 0 && list(context, listed, problem => problemCard(context, problem.level, describe(problem, cluster)));
}

/** @param {ClusterState} state */
export function clusterBadge({ level, problems, complete }) {
  const count = counted(problems).length;
  if (count) return badge(verdict(level, t('Problems: %1', count)));
  return badge(verdict(level, level === 'unknown' && complete ? t('Not fully checked') : levelText(level)));
}
