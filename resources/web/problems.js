// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Decides what counts as a problem. One cause is one problem, although several lists of the API may report it.
import { THREAD, address, clusterTitle, compareNames, findingLevel, isLost, isOutage, serverVerdict, worstFirst } from './health.js';
import { parseTime } from './i18n.js';

const FAILED_JOB_SHOWN_MS = 24 * 3_600_000;

/**
 * Whether this blocker is also listed as a problem, with the button that ends it.
 * @param {{gate?: string}} blocker
 */
export const isSwitch = ({ gate }) => ['paused', 'failover-brake', 'globally-disabled'].includes(gate ?? '');

/**
 * Downtimes are listed, but not counted.
 * @template {{level: Level}} T @param {T[]} problems
 */
export const counted = problems => problems.filter(one => one.level !== 'info');

/**
 * A job that has ended badly is a problem for a day, or until its cluster has a newer job.
 * @param {Job[]} jobs the newest first @param {number} now
 */
export function troubledJobs(jobs, now) {
  return jobs.filter(job => {
    const wasRequested = /^(by |on request$)/.test(job.status);
    const hasFailed = job.state === 'done' ? job.leftUndone?.length : ['aborted', 'dropped'].includes(job.state) && !wasRequested;
    return job.state === 'paused'
      || (hasFailed && now - parseTime(job.changed) < FAILED_JOB_SHOWN_MS && job === jobs.find(one => one.cluster === job.cluster));
  });
}

/** @param {Finding[]} findings @param {Key} key */
const isDown = (findings, key) => findings.some(one => isOutage(one) && address(one.analysis.AnalyzedInstanceKey) === address(key));

/** @param {ClusterFacts} facts @param {Instance} server */
function followsFromOutage({ findings }, server) {
  if (server.IsDowntimed) return false;
  if (!server.IsLastCheckValid) return isDown(findings, server.Key);
  return server.ReplicationIOThreadState > THREAD.running && server.ReplicationSQLThreadState === THREAD.running && isDown(findings, server.MasterKey);
}

/** @param {ClusterFacts} facts @param {Finding} finding */
function repeatsServer({ servers }, { analysis }) {
  const server = servers.find(one => address(one.Key) === address(analysis.AnalyzedInstanceKey));
  if (!server) return false;
  return analysis.Analysis.endsWith('FailingToConnectToMaster')
    || (isLost(server) && /^(SeparatedServer|DeadMasterWithoutReplicas|NoProblem)$/.test(analysis.Analysis));
}

/** @param {ClusterFacts} facts @param {Readiness} readiness */
function isProblemOfItsOwn({ findings }, { statement, master, blockers, warnings, protection }) {
  if (['ok', 'info'].includes(statement.level)) return false;
  if (findings.some(one => findingLevel(one) === 'critical' && address(one.analysis.AnalyzedInstanceKey) === address(master))) return false;
  const missesPolicy = protection.configured !== 'unmanaged' && protection.state !== 'protected';
  return statement.level === 'critical' || missesPolicy || warnings.length > 0 || !blockers.length || !blockers.every(isSwitch);
}

/** @param {ClusterFacts} facts @returns {Problem[]} the worst first */
function problemsOf(facts) {
  /** @type {Level} */
  const level = 'warning';
  /** @type {Problem[]} */
  const problems = [
    ...facts.findings.filter(one => !repeatsServer(facts, one)).map(finding => ({ level: findingLevel(finding), finding })),
    ...facts.servers.filter(one => !followsFromOutage(facts, one)).map(server => ({ level: serverVerdict(server, false).level, server })),
    ...facts.jobs.map(job => ({ level, job })),
    ...facts.pause ? [{ level, pause: facts.pause }] : [],
    ...facts.readiness.filter(one => isProblemOfItsOwn(facts, one)).map(({ statement }) => ({ level: statement.level, statement })),
  ];
  // Doctor also reports most of the above.
  const critical = facts.readiness.flatMap(one => one.briefChecks ?? []).filter(check => check.severity === 'critical');
  if (critical.length && !problems.length) problems.push({ level, rules: [...new Set(critical.map(check => check.rule))] });
  return problems.sort(worstFirst);
}

/** @param {ClusterFacts} facts @returns {Level} */
function levelWithoutProblems({ readiness, isGroup, complete, fromStandby }) {
  const isChecked = readiness.length ? !fromStandby && !readiness.some(one => one.briefChecks?.some(check => check.rule === 'unknown')) : isGroup;
  if (readiness.some(one => one.statement.level === 'warning')) return 'warning'; // by a switch for all clusters
  return complete && isChecked ? 'ok' : 'unknown';
}

/**
 * The worst first. At one level, a failed master comes before a failed replica, and that before a risk.
 * @param {ClusterFacts[]} clusters @returns {ClusterState[]}
 */
export function rankClusters(clusters) {
  const states = clusters.map(facts => {
    const problems = problemsOf(facts);
    const [{ level }] = [...problems, { level: levelWithoutProblems(facts) }].sort(worstFirst);
    return { ...facts, problems, level, cause: ['job', 'server', 'finding'].findIndex(kind => kind in (problems[0] ?? {})) };
  });
  return states.sort((a, b) => worstFirst(a, b) || b.cause - a.cause || compareNames(clusterTitle(a.cluster), clusterTitle(b.cluster)));
}
