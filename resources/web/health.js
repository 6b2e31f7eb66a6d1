// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Gives servers and recoveries a colour and a label. The states of clusters and servers come from the service; `ok` needs current data.
import { t, wordingText } from './i18n.js';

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

/** @param {string} state of a cluster, a figure or a server @returns {Verdict} */
export const stateVerdict = state => ({
  'failed': verdict('critical', t('Failed')), 'not-ready': verdict('critical', t('Not ready')), 'warning': verdict('warning', t('Warning')),
  'notice': verdict('info', ''), 'ok': verdict('ok', t('OK')),
})[state] ?? verdict('unknown', t('Unknown'));

/**
 * A fact, for a server to which the service gives no label.
 * @param {Instance} server
 */
function faultText(server) {
  if (!server.IsLastCheckValid) return t('Unreachable');
  if (!server.IsRecentlyChecked) return t('Not checked recently');
  if (!isReplica(server)) return '';
  if (server.ReplicationSQLThreadState !== THREAD.running) return t('SQL thread stopped');
  if (server.ReplicationIOThreadState <= THREAD.stopped) return t('IO thread stopped');
  return server.ReplicationIOThreadState === THREAD.running ? '' : t('IO thread connecting');
}

/** @param {Instance} server @param {ClusterState} [state] of its cluster @returns {Verdict} */
export function serverVerdict(server, state) {
  const listed = state?.servers?.get(address(server.Key));
  const { level, text } = stateVerdict(listed?.state ?? 'ok');
  if (listed?.label) return verdict(level, wordingText(listed.label));
  if (!state?.servers || !state.complete) return verdict('unknown', faultText(server) || t('Unknown'));
  return verdict(level, text || faultText(server));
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

/** @param {Plan} plan */
export const lossText = ({ knownLoss, unknownLoss }) => (unknownLoss ? t('Transactions lost: at least %1', knownLoss) : t('Transactions lost: %1', knownLoss));

/** @param {Plan | null | undefined} plan one that has succeeded @param {boolean} hasProblems @param {string} text for a plain success @returns {Verdict} */
export function successVerdict(plan, hasProblems, text) {
  if (plan?.knownLoss) return verdict('warning', lossText(plan));
  if (plan?.unknownLoss) return verdict('warning', t('Transactions may be lost'));
  return hasProblems ? verdict('warning', t('Succeeded with problems')) : verdict('info', text);
}

/** @param {Recovery} recovery @param {boolean} hasFailedHook @param {Dossier} [dossier] only that tells of losses @returns {Verdict} */
export function recoveryVerdict(recovery, hasFailedHook, dossier) {
  if (!recovery.RecoveryEndTimestamp) return verdict('warning', t('Running'));
  if (!recovery.IsSuccessful) return verdict('critical', t('Failed'));
  if (!dossier) return verdict('unknown', t('Not fully checked'));
  return successVerdict(dossier.plan, hasFailedHook || recovery.LostReplicas.length > 0 || Boolean(recovery.AllErrors?.some(Boolean)), t('Succeeded'));
}
