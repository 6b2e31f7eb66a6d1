// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Gives servers and recoveries a colour and a label. How bad a server's state is comes from the service; `ok` needs current data.
import { t } from './i18n.js';

/** @type {Level[]} */
const LEVELS = ['critical', 'warning', 'unknown', 'info', 'ok'];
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

/** @param {Level} level */
export const levelText = level => ({ critical: t('Critical'), warning: t('Warning'), unknown: t('Unknown'), info: t('Info'), ok: t('OK') })[level];

/** @param {string} state of an assessment @returns {Verdict} */
export const stateVerdict = state => ({
  'failed': verdict('critical', t('Failed')), 'not-ready': verdict('critical', t('Not ready')), 'warning': verdict('warning', t('Warning')),
  'ok': verdict('ok', t('OK')),
})[state] ?? verdict('unknown', t('Unknown'));

/** @param {Instance} server */
function faultText(server) {
  if (!server.IsLastCheckValid) return t('Unreachable');
  if (!server.IsRecentlyChecked) return t('Not checked recently');
  if (!isReplica(server)) return '';
  if (server.ReplicationSQLThreadState !== THREAD.running) return t('SQL thread stopped');
  if (server.ReplicationIOThreadState <= THREAD.stopped) return t('IO thread stopped');
  return server.ReplicationIOThreadState === THREAD.running ? '' : t('IO thread connecting');
}

/** @param {Instance} server @param {boolean} fresh @param {Problem[]} problems of its cluster @returns {Verdict} */
export function serverVerdict(server, fresh, problems = []) {
  const fault = isLost(server) ? t('Lost in recovery') : faultText(server);
  const problem = problems.find(one => one.servers.includes(address(server.Key)));
  if (problem) {
    const { level, text } = stateVerdict(problem.severity);
    const label = {
      'lag': t('Lagging'), 'errant': t('Errant transactions'), 'member-not-online': t('Group member not online'), 'cannot-probe': t('Probe fails'),
    }[problem.code];
    // A server that works does not look broken only because it could not be replaced.
    return verdict(problem.severity === 'not-ready' && !fault ? 'warning' : level, label ?? (fault || text));
  }
  if (server.IsDowntimed && !isLost(server)) return verdict('info', fault ? `${t('In downtime')} · ${fault}` : t('In downtime'));
  return fault || !fresh ? verdict('unknown', fault || t('Unknown')) : verdict('ok', t('OK'));
}

/**
 * The API quotes replication errors once more.
 * @param {string} quoted @returns {string}
 */
export function errorText(quoted) {
  try {
    return String(JSON.parse(quoted));
  } catch {
    return quoted;
  }
}

/** @param {Instance} server */
export const hasSqlError = server => server.ReplicationSQLThreadState === THREAD.stopped && errorText(server.LastSQLError) !== '';

/** @param {Recovery} recovery @param {boolean} hasFailedHook @param {number} lost transactions @returns {Verdict} */
export function recoveryVerdict(recovery, hasFailedHook, lost) {
  if (!recovery.RecoveryEndTimestamp) return verdict('warning', t('Running'));
  if (!recovery.IsSuccessful) return verdict('critical', t('Failed'));
  if (lost > 0) return verdict('warning', t('Transactions lost: %1', lost));
  return hasFailedHook || recovery.LostReplicas.length || recovery.AllErrors?.some(Boolean)
    ? verdict('warning', t('Succeeded with problems')) : verdict('info', t('Succeeded'));
}
