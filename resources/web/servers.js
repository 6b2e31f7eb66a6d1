// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of servers: a card, the topology, the details.
import { h } from './dom.js';
import { THREAD, address, findingVerdict, isCurrent, isLost, isReplica, serverVerdict, worstFirst } from './health.js';
import { durationText, serviceText, t, timeText } from './i18n.js';
import { menuOf, operationOf, serverAction } from './operations.js';
import { ROW_LIMIT, actionButton, badge, facts, link, note, pending, serverLink, showAllButton } from './parts.js';
import { path } from './routes.js';
import { buildTree } from './tree.js';

/** @param {Instance} server */
function roleText(server) {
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
  const lag = server.ReplicationLagSeconds;
  return [
    t('Lag: %1', lag.Valid ? durationText(lag.Int64 * 1_000) : t('Unknown')),
    server.SQLDelay ? t('Delay: %1', durationText(server.SQLDelay * 1_000)) : '',
    threadText('IO', server.ReplicationIOThreadState),
    threadText('SQL', server.ReplicationSQLThreadState),
  ];
}

/**
 * The API quotes replication errors once more.
 * @param {string} quoted @returns {string}
 */
function errorText(quoted) {
  try {
    return String(JSON.parse(quoted));
  } catch {
    return quoted;
  }
}

/** @param {Instance} server @param {boolean} fresh @param {Finding[]} [findings] @param {Child[]} [more] */
export function serverCard(server, fresh, findings = [], more = []) {
  const own = findings.filter(one => address(one.analysis.AnalyzedInstanceKey) === address(server.Key));
  const [verdict] = [serverVerdict(server, fresh), ...own.map(findingVerdict)].sort(worstFirst);
  const access = server.ReadOnly ? t('read-only') : t('writable');
  const error = isCurrent(server) && (errorText(server.LastSQLError) || errorText(server.LastIOError));
  return h(`div.card.linked.${verdict.level}`, [
    h('div.head', [serverLink(server.Key), badge(verdict)]),
    note([server.InstanceAlias, roleText(server), isCurrent(server) && access, server.Version.replace(/(-MariaDB).*|-log$/, '$1')].filter(Boolean).join(' · ')),
    h('p', stateTexts(server).filter(Boolean).join(' · ')),
    error && h('code', error),
    server.IsDowntimed && !isLost(server)
      && note(t('Downtime until %1 (%2): %3', timeText(server.DowntimeEndTimestamp), server.DowntimeOwner, server.DowntimeReason)),
    ...more,
  ]);
}

/**
 * What a drop onto this server would do, or why it would be refused.
 * @param {Destination} destination
 */
function dropHint({ possible, operation, why }) {
  return possible ? h('p.drop.possible', operationOf(operation[0]).title) : h('p.drop', serviceText(why));
}

/** @param {Context} context @param {Cluster} cluster @param {Instance[]} servers @param {boolean} fresh @param {Finding[]} findings */
export function topology(context, cluster, servers, fresh, findings) {
  const { read, dragged } = context;
  const locked = new Set(/** @type {{Key: Key}[]} */ (read('maintenance').value ?? []).map(lock => address(lock.Key)));
  /** @type {Destination[]} */
  const destinations = (dragged && read(path('v2/destinations', ...dragged.target)).value) ?? [];
  const hints = new Map(destinations.map(one => [address(one.key), dropHint(one)]));

  /** @param {Instance} server */
  function card(server) {
    const name = address(server.Key);
    const menu = { ...serverAction('menu', server.Key, cluster), kinds: menuOf(server, locked.has(name)) };
    const markup = serverCard(server, fresh, findings, [
      locked.has(name) && note(t('In maintenance')),
      server.PromotionRule !== 'neutral' && note(`${t('Promotion rule')}: ${server.PromotionRule}`),
      isLost(server) && isCurrent(server) && actionButton(context, serverAction('rejoin', server.Key, cluster)),
      actionButton(context, menu, '⋯', { class: 'menu', 'aria-label': t('Operations on %1', name), 'aria-haspopup': 'dialog' }),
      hints.get(name),
    ]);
    if (context.mayAct) markup.attributes['data-move'] = JSON.stringify(serverAction('move', server.Key, cluster));
    return markup;
  }

  let room = context.showAll ? Infinity : ROW_LIMIT;
  // A branch with a problem is shown even beyond the limit.
  /** @param {import('./tree.js').Branch[]} branches @returns {Markup} */
  const render = branches => h('ul', branches.flatMap(({ server, children, level }) => (room-- <= 0 && level === 'ok'
    ? [] : h('li', [card(server), children.length > 0 && render(children)]))));
  return h('div.tree', [render(buildTree(servers)), showAllButton(context, servers.length)]);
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

/** @param {Context} context @param {Key} key */
export function serverDetails(context, key) {
  const target = [key.Hostname, key.Port];
  /** @type {Resource<{server: Server | null}>} */
  const explained = context.read(path('v2/explain/instance', ...target));
  if (!explained.value?.server) return pending(explained);
  const { instance, observation, marks, details } = explained.value.server;
  const channels = details.channels?.map(one => h('p',
    `${one.name} ← ${address(one.master)} · ${threadText('IO', one.ioThreadState)} · ${threadText('SQL', one.sqlThreadState)}`));
  return h('div.card.details', [
    facts([
      [t('Role'), roleText(instance)],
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
      actionButton(context, serverAction(instance.IsDowntimed ? 'end-downtime' : 'begin-downtime', key)),
      link(t('Audit'), path('audit/instance', ...target)),
    ]),
  ]);
}
