// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Decides how bad a server, an analysis result or a recovery is. `ok` needs complete and current data.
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

/** @param {Finding} finding */
export const isOutage = ({ analysis }) => /^(Dead|Unreachable)/.test(analysis.Analysis);

/** @param {Finding} finding @returns {Level} */
export function findingLevel({ analysis }) {
  const code = analysis.Analysis;
  if (code === 'TwoWriteableMasters') return 'critical'; // no downtime excuses a split brain
  if (analysis.IsDowntimed) return 'info';
  const noWriter = analysis.StructureAnalysis?.includes('NoWriteableMasterStructureWarning');
  return noWriter || analysis.IsActionableRecovery || /^(Dead|Unreachable|All|Locked)/.test(code) ? 'critical' : 'warning';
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

/** @param {Recovery} recovery @param {boolean} hasFailedHook @returns {Verdict} */
export function recoveryVerdict(recovery, hasFailedHook) {
  if (!recovery.RecoveryEndTimestamp) return verdict('warning', t('Running'));
  if (!recovery.IsSuccessful) return verdict('critical', t('Failed'));
  return hasFailedHook || recovery.LostReplicas.length || recovery.AllErrors?.some(Boolean)
    ? verdict('warning', t('Succeeded with problems')) : verdict('info', t('Succeeded'));
}
