// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of servers: a table of them, and the details of one.
import { h } from './dom.js';
import { THREAD, address, clusterTitle, isCurrent, isLost, isReplica, serverVerdict } from './health.js';
import { durationText, t, timeText } from './i18n.js';
import { serverAction } from './operations.js';
import { ROW_LIMIT, actionButton, badge, facts, link, pending, serverLink, showAllButton, table } from './parts.js';
import { problemNotices } from './problemview.js';
import { path } from './routes.js';

/** @param {Instance} server */
export function roleText(server) {
  if (server.ReplicationGroupName) return server.ReplicationGroupMemberRole === 'PRIMARY' ? t('Group primary') : t('Group member');
  if (server.IsCoMaster) return t('Co-master');
  if (!isReplica(server)) return isLost(server) ? t('Detached') : t('Master');
  return server.Replicas.length ? t('Intermediate master') : t('Replica');
}

/** @param {string} name @param {number} state */
function threadText(name, state) {
  if (state === THREAD.running) return t('%1 running', name);
  return state <= THREAD.stopped ? t('%1 stopped', name) : t('%1 connecting', name);
}

/**
 * The last known values of an unreachable server would look current, so they are left out.
 * @param {Instance} server
 */
function stateTexts(server) {
  if (!isCurrent(server)) return [t('Last seen: %1', timeText(server.LastSeenTimestamp))];
  if (!isReplica(server)) return [];
  return [
    t('Lag: %1', lagText(server) || t('Unknown')),
    server.SQLDelay ? t('Delay: %1', durationText(server.SQLDelay * 1_000)) : '',
    threadText('IO', server.ReplicationIOThreadState),
    threadText('SQL', server.ReplicationSQLThreadState),
  ];
}

/** @param {Instance} server */
export const accessText = server => (server.ReadOnly ? t('read-only') : t('writable'));
/** @param {Instance} server */
export const versionText = server => server.Version.replace(/(-MariaDB).*|-log$/, '$1');
/** @param {Instance[]} servers */
export const sharedVersion = servers => servers.every(one => versionText(one) === versionText(servers[0])) && versionText(servers[0]);
/**
 * Without an intended delay, as in the figure and the chart.
 * @param {Instance} server
 */
export const lagText = server => isCurrent(server) && isReplica(server) && server.ReplicationLagSeconds.Valid
  && durationText(Math.max(0, server.ReplicationLagSeconds.Int64 - server.SQLDelay) * 1_000);

/** @param {Context} context @param {Instance[]} servers @param {boolean} fresh @param {ClusterState[]} states */
export function serverTable(context, servers, fresh, states) {
  const byName = new Map(states.map(state => [state.cluster.ClusterName, state]));
  const homes = new Map(states.flatMap(state => state.detached.map(({ server }) => [server, state])));
  const rows = servers.slice(0, context.showAll ? Infinity : ROW_LIMIT).map(server => {
    const state = homes.get(address(server.Key)) ?? byName.get(server.ClusterName);
    const judged = serverVerdict(server, fresh ? state : undefined);
    const role = isCurrent(server) ? `${roleText(server)} · ${accessText(server)}` : roleText(server);
    const cells = [judged.text && badge(judged), state && clusterTitle(state.cluster), role, lagText(server), server.DataCenter, versionText(server)];
    return h(`tr.card.${judged.level}`, [h('td.name', serverLink(server.Key)), ...cells.map(cell => h('td', cell))]);
  });
  const titles = [t('Host'), t('Status'), t('Cluster'), t('Role'), t('Lag'), t('Data centre'), t('Version')];
  return h('div', [table('servers', titles, rows), showAllButton(context, servers.length)]);
}

/** @param {Coordinates} position */
const positionText = position => position.LogFile && `${position.LogFile}:${position.LogPos}`;

/** @param {Instance} server */
function semiSyncText(server) {
  return [
    server.SemiSyncMasterEnabled && (server.SemiSyncMasterStatus
      ? t('Master: waits for %1 of %2 replicas', server.SemiSyncMasterWaitForReplicaCount, server.SemiSyncMasterClients)
      : t('Master: enabled, but not active')),
    server.SemiSyncReplicaEnabled && isReplica(server) && (server.SemiSyncReplicaStatus ? t('Replica: acknowledges') : t('Replica: enabled, but not active')),
  ].filter(Boolean).join(' · ') || t('Off');
}

/** @param {Context} context @param {Key} key @param {Cluster} cluster @param {ClusterState} [state] */
export function serverDetails(context, key, cluster, state) {
  const target = [key.Hostname, key.Port];
  /** @type {Resource<{server: Server | null}>} */
  const explained = context.read(path('v2/explain/instance', ...target));
  if (!explained.value?.server) return pending(explained);
  const { instance, observation, marks, details } = explained.value.server;
  const channels = details.channels?.map(one => h('p',
    `${one.name} ← ${address(one.master)} · ${threadText('IO', one.ioThreadState)} · ${threadText('SQL', one.sqlThreadState)}`));
  const problems = state?.servers?.get(address(key))?.problems.map(place => state.problems[place]) ?? [];
  return h('div.card.details', [
    h('div', problemNotices(problems)),
    facts([
      [t('Role'), [instance.InstanceAlias, roleText(instance), isCurrent(instance) && accessText(instance)].filter(Boolean).join(' · ')],
      [t('Status'), stateTexts(instance).filter(Boolean).join(' · ')],
      [t('Master'), isReplica(instance) && serverLink(instance.MasterKey)],
      [t('Channels'), isCurrent(instance) && channels && h('div', channels)],
      [t('Error'), observation.error],
      [t('Version'), instance.Version],
      [t('Data centre'), instance.DataCenter],
      [t('Promotion rule'), instance.PromotionRule],
      [t('Binlog format'), instance.LogBinEnabled ? instance.Binlog_format : t('Off')],
      [t('Binlog position'), positionText(instance.SelfBinlogCoordinates)],
      [t('Read from the master'), isReplica(instance) && positionText(instance.ReadBinlogCoordinates)],
      [t('Applied from the master'), isReplica(instance) && positionText(instance.ExecBinlogCoordinates)],
      [t('Executed GTIDs'), details.gtidCurrentPos || instance.ExecutedGtidSet],
      [t('Received GTIDs'), details.gtidReceived],
      [t('Purged GTIDs'), instance.GtidPurged],
      [t('Errant transactions'), instance.GtidErrant],
      [t('Semi-sync'), semiSyncText(instance)],
      [t('Tags'), Object.entries(marks.tags).map(([name, value]) => (value ? `${name}=${value}` : name)).join(', ')],
    ]),
    h('div.row', [
      actionButton(context, serverAction(instance.IsDowntimed ? 'end-downtime' : 'begin-downtime', key, cluster)),
      link(t('Audit'), path('audit/instance', ...target)),
    ]),
  ]);
}
