// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Decides how bad a server, a problem or a cluster is. `ok` needs complete and current data.
import { t } from './i18n.js';

/** @type {Level[]} */
export const LEVELS = ['critical', 'warning', 'unknown', 'info', 'ok'];
export const THREAD = { none: -1, stopped: 0, running: 1 };
export const compareNames = new Intl.Collator('en', { numeric: true }).compare;

/** @param {{level: Level}} a @param {{level: Level}} b */
export const worstFirst = (a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level);
/** @param {Key} key */
export const address = key => `${key.Hostname}:${key.Port}`;
/** @param {Cluster} cluster */
export const clusterTitle = cluster => cluster.ClusterAlias || cluster.ClusterName;
/** @param {Instance} server */
export const isReplica = server => !['', '_', '//none'].includes(server.MasterKey.Hostname);
/** @param {Instance} server */
export const isCurrent = server => server.IsLastCheckValid && server.IsRecentlyChecked;
/**
 * Baton sets this downtime itself: no operator has accepted the loss.
 * @param {Instance} server
 */
export const isLost = server => server.IsDowntimed && server.DowntimeReason === 'lost-in-recovery';
/** @param {Level} level @param {string} text @returns {Verdict} */
export const verdict = (level, text) => ({ level, text });

/** @param {Instance} server @returns {Verdict | undefined} */
function faultOf(server) {
  if (!server.IsLastCheckValid) return verdict('critical', t('Unreachable'));
  if (!server.IsRecentlyChecked) return verdict('unknown', t('Not checked recently'));
  if (isReplica(server)) {
    if (server.ReplicationSQLThreadState !== THREAD.running) return verdict('critical', t('SQL thread stopped'));
    if (server.ReplicationIOThreadState <= THREAD.stopped) return verdict('critical', t('IO thread stopped'));
    if (server.ReplicationIOThreadState !== THREAD.running) return verdict('warning', t('IO thread connecting'));
  }
  if (!server.Problems.length) return undefined;
  /** @type {Record<string, string>} */
  const names = {
    replication_lag: t('Lagging'),
    errant_gtid: t('Errant transactions'),
    group_replication_member_not_online: t('Group member not online'),
  };
  return verdict('warning', server.Problems.map(code => names[code] ?? code).join(', '));
}

/** @param {Instance} server @param {boolean} fresh @returns {Verdict} */
export function serverVerdict(server, fresh) {
  const fault = faultOf(server);
  if (!server.IsDowntimed) return fault ?? (fresh ? verdict('ok', t('OK')) : verdict('unknown', t('Unknown')));
  if (isLost(server)) return verdict('warning', t('Lost in recovery'));
  return verdict('info', fault ? `${t('In downtime')} · ${fault.text}` : t('In downtime'));
}

/** @param {Finding} finding @returns {Verdict} */
export function findingVerdict({ analysis }) {
  const code = analysis.Analysis;
  const onlyStructure = code === 'NoProblem';
  const noWriter = analysis.StructureAnalysis?.includes('NoWriteableMasterStructureWarning');
  const structure = noWriter ? t('No writable master') : t('Topology warning');
  const text = onlyStructure ? structure : code;
  if (code === 'TwoWriteableMasters') return verdict('critical', text); // no downtime excuses a split brain
  if (analysis.IsDowntimed) return verdict('info', text);
  return verdict(noWriter || analysis.IsActionableRecovery || /^(Dead|Unreachable|All|Locked)/.test(code) ? 'critical' : 'warning', text);
}

/**
 * Readiness is about a master that might die. This is what is true instead when it does not respond.
 * @param {Finding[]} findings @param {Readiness} readiness
 */
export function outageVerdict(findings, { master }) {
  const down = findings.find(({ analysis }) => address(analysis.AnalyzedInstanceKey) === address(master) && /^(Dead|Unreachable)/.test(analysis.Analysis));
  const isRecovering = down?.analysis.IsActionableRecovery && ['open', 'recovery-in-progress'].includes(down.evidence.gate?.gate ?? '');
  return down && verdict('warning', isRecovering ? t('Failover in progress') : t('The master is unreachable'));
}

/** @param {ClusterState} state @returns {Verdict[]} */
function readinessVerdicts({ readiness, findings, isGroup, complete, fromStandby }) {
  const outages = readiness.flatMap(one => outageVerdict(findings, one) ?? []);
  if (outages.length) return outages;
  if (!readiness.length) return isGroup ? [] : [verdict('unknown', t('Readiness unknown'))];
  if (readiness.some(one => !one.ready)) return [verdict('warning', t('Not ready for failover'))];
  const checks = readiness.flatMap(one => one.checks ?? one.briefChecks ?? []);
  if (checks.some(check => check.severity !== 'info') || readiness.some(one => one.warnings.length)) {
    return [verdict('warning', complete && !fromStandby ? t('Ready, with warnings') : t('Warning'))];
  }
  return fromStandby || checks.some(check => check.rule === 'unknown') ? [verdict('unknown', t('Not fully checked'))] : [];
}

/**
 * The distinct verdicts, the worst first; never empty.
 * @param {ClusterState} state @returns {Verdict[]}
 */
export function clusterVerdicts(state) {
  const all = [...state.findings.map(findingVerdict), ...state.servers.map(server => serverVerdict(server, false)), ...readinessVerdicts(state)];
  if (!state.complete) all.push(verdict('unknown', t('Unknown')));
  const seen = new Set();
  return all.length ? all.sort(worstFirst).filter(one => !seen.has(one.text) && seen.add(one.text)) : [verdict('ok', t('OK'))];
}

/**
 * At one level, a failed master comes before a failed replica, and that before a risk.
 * @param {ClusterState[]} states
 */
export function rankClusters(states) {
  const ranked = states.map(state => {
    const verdicts = clusterVerdicts(state);
    const { level } = verdicts[0];
    return { ...state, verdicts, level, analysed: Number(state.findings.some(one => findingVerdict(one).level === level)) };
  });
  return ranked.sort((a, b) => worstFirst(a, b) || b.analysed - a.analysed || b.servers.length - a.servers.length
    || compareNames(clusterTitle(a.cluster), clusterTitle(b.cluster)));
}

/** @param {Recovery} recovery @returns {Verdict} */
export function recoveryVerdict(recovery) {
  if (!recovery.RecoveryEndTimestamp) return verdict('warning', t('Running'));
  if (!recovery.IsSuccessful) return verdict('critical', t('Failed'));
  return recovery.LostReplicas.length || recovery.AllErrors?.some(Boolean)
    ? verdict('warning', t('Succeeded with problems')) : verdict('info', t('Succeeded'));
}
