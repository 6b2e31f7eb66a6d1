// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of a cluster's tree. A card keeps its size whatever happens to its server; the list of problems has the details.
import { h } from './dom.js';
import { drainedServers } from './drains.js';
import { THREAD, address, isCurrent, isLost, isReplica, serverVerdict } from './health.js';
import { durationText, serviceText, t } from './i18n.js';
import { menuAction, operationOf, serverAction } from './operations.js';
import { ROW_LIMIT, actionButton, badge, serverLink, showAllButton } from './parts.js';
import { path } from './routes.js';
import { accessText, lagText, roleText, versionText } from './servers.js';
import { buildTree } from './tree.js';

/** @typedef {import('./tree.js').Branch} Branch */

/**
 * The policy's record, or without a policy what the servers report.
 * @param {Branch} branch @param {Readiness[]} readiness
 */
function acknowledges({ server, name, parent }, readiness) {
  const managed = readiness.filter(one => one.protection.policy !== 'unmanaged');
  if (!isCurrent(server) || server.ReplicationIOThreadState !== THREAD.running) return false;
  if (managed.length) return managed.some(one => one.protection.acknowledgers.includes(name));
  return server.SemiSyncReplicaStatus && Boolean(parent?.server.SemiSyncMasterStatus);
}

/**
 * The domain that all servers have, which the cards leave out.
 * @param {Instance[]} servers
 */
function sharedDomain(servers) {
  let domain = /\..*[a-z]\w*$/i.exec(servers[0].Key.Hostname)?.[0] ?? '';
  while (!servers.every(server => server.Key.Hostname.endsWith(domain))) domain = domain.replace(/^\.[^.]*/, '');
  return domain;
}

/** @param {Instance} server */
function isMaster(server) {
  if (server.ReplicationGroupName) return server.ReplicationGroupMemberRole === 'PRIMARY';
  return !isLost(server) && (server.IsCoMaster ? !server.ReadOnly : !isReplica(server));
}

/** @param {string} kind @param {string} text @param {string} [title] */
const chip = (kind, text, title = text) => h(`span.chip.${kind}`, text, { title });

/**
 * The most important first.
 * @param {Instance} server @param {Duties} duties @returns {Child[]}
 */
const chipsOf = (server, duties) => [
  isCurrent(server) && (isMaster(server) || !server.ReadOnly) && chip(isMaster(server) === server.ReadOnly ? 'warning' : 'plain', accessText(server)),
  server.DataCenter && chip('place', server.DataCenter, `${t('Data centre')}: ${server.DataCenter}`),
  duties.acknowledges && chip('info', t('acknowledges'), t('The replica acknowledges commits by semi-sync.')),
  duties.isReader && chip('plain', t('reader'), t('Baton publishes the server as a reader.')),
  duties.isDrained && chip('info', t('drained')),
  duties.isLocked && chip('warning', t('In maintenance')),
  server.SQLDelay > 0 && chip('plain', t('Delay: %1', durationText(server.SQLDelay * 1_000))),
  server.PromotionRule !== 'neutral' && chip('plain', server.PromotionRule, `${t('Promotion rule')}: ${server.PromotionRule}`),
  server.InstanceAlias && chip('plain', server.InstanceAlias),
  chip('version', server.Version.split('-')[0], versionText(server)),
];

/**
 * What a drop onto each server would do, or why it would be refused.
 * @param {Context} context
 */
function dropHints({ read, dragged }) {
  /** @type {Destination[]} */
  const destinations = (dragged && read(path('v2/destinations', ...dragged.target)).value) ?? [];
  return new Map(destinations.map(({ key, possible, operation, why }) => [address(key),
    possible ? h('p.drop.possible', operationOf(operation[0]).title) : h('p.drop', serviceText(why))]));
}

/** @param {Context} context @param {Cluster} cluster @param {Instance[]} servers @param {boolean} fresh @param {ClusterState} [state] */
export function topology(context, cluster, servers, fresh, state) {
  const locked = new Set(/** @type {{Key: Key}[]} */ (context.read('maintenance').value ?? []).map(lock => address(lock.Key)));
  const drained = drainedServers(context);
  const readers = new Set(/** @type {{readers?: PlanKey[]}[]} */ (context.read('v2/masters').value?.masters ?? [])
    .flatMap(one => one.readers ?? []).map(key => `${key.host}:${key.port}`));
  const hints = dropHints(context);
  const domain = sharedDomain(servers);

  /** @param {Branch} branch */
  function card(branch) {
    const { server, name, parent } = branch;
    const judged = serverVerdict(server, fresh, state?.problems);
    const duties = {
      acknowledges: acknowledges(branch, state?.readiness ?? []), isReader: readers.has(name), isLocked: locked.has(name), isDrained: drained.has(name),
    };
    const isDetached = state?.detached.some(one => one.server === name);
    return h(`div.card.${judged.level}${isMaster(server) && !isDetached ? '.master' : ''}`, [
      h('div.head', [
        serverLink(server.Key, name.replace(`${domain}:`, ':')),
        (!isReplica(server) || server.IsCoMaster) && h('span.role', isDetached ? t('Detached') : roleText(server)),
        lagText(server) && h('span.lag', t('Lag: %1', lagText(server) || '')),
      ], { title: name }),
      h('div.chips', [judged.level !== 'ok' && badge(judged), ...chipsOf(server, duties)]),
      actionButton(context, menuAction(server, cluster, duties, parent?.server), '⋯',
        { 'class': 'menu', 'aria-label': t('Operations on %1', name), 'aria-haspopup': 'dialog' }),
      hints.get(name),
    ], context.mayAct ? { 'data-move': JSON.stringify(serverAction('move', server.Key, cluster)) } : {});
  }

  let room = context.showAll ? Infinity : ROW_LIMIT;
  // A branch with a problem is shown even beyond the limit.
  /** @param {Branch[]} branches @returns {Markup} */
  const render = branches => h('ul', branches.flatMap(branch => (room-- <= 0 && branch.level === 'ok'
    ? [] : h('li', [card(branch), branch.children.length > 0 && render(branch.children)]))));
  return h('section.tree', [render(buildTree(servers, state?.problems)), showAllButton(context, servers.length)], { 'aria-label': t('Topology'), 'data-scope': 'tree' });
}
