// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of a cluster's tree. A card has the service's label and roles; the list of problems has the details.
import { h } from './dom.js';
import { drainOf } from './drains.js';
import { address, isCurrent, isLost, isReplica, serverVerdict } from './health.js';
import { durationText, serviceText, t } from './i18n.js';
import { menuAction, operationOf, serverAction } from './operations.js';
import { ROW_LIMIT, actionButton, badge, serverLink, showAllButton } from './parts.js';
import { path } from './routes.js';
import { accessText, lagText, roleText, sharedVersion, versionText } from './servers.js';
import { buildTree } from './tree.js';

/** @typedef {import('./tree.js').Branch} Branch */

/**
 * The domain that all servers have, which the cards leave out.
 * @param {Instance[]} servers
 */
function sharedDomain(servers) {
  let domain = /\..*[a-z]\w*$/i.exec(servers[0].Key.Hostname)?.[0] ?? '';
  while (!servers.every(server => server.Key.Hostname.endsWith(domain))) domain = domain.replace(/^\.[^.]*/, '');
  return domain;
}

/** @param {string} kind @param {string} text @param {string} [title] */
const chip = (kind, text, title = text) => h(`span.chip.${kind}`, text, { title });

/**
 * The card shows the roles `master` and `writable` in other ways.
 * @param {ServerState} listed @returns {Child[]}
 */
const roleChips = ({ roles, label }) => roles.map(role => ({
  'commits-alone': chip('plain', t('commits alone')),
  'acknowledges': chip('plain', t('acknowledges'), t('The replica acknowledges commits by semi-sync.')),
  'next-master': chip('info', t('takes over next')),
  'draining': chip('info', t('draining')),
  'drained': chip('info', t('drained')),
  'undraining': chip('info', t('not back in service yet')),
  'errant': label?.code !== 'is-errant' && chip('plain', t('errant transactions')),
  'needs-rebuild': chip('plain', t('needs a rebuild')),
})[role]);

/** @param {Instance} server @param {Duties} duties @returns {Child[]} */
const factChips = (server, duties) => [
  server.IsDowntimed && !isLost(server) && chip('info', t('In downtime')),
  duties.isReader && chip('plain', t('reader'), t('Baton publishes the server as a reader.')),
  duties.isLocked && chip('info', t('In maintenance')),
  server.SQLDelay > 0 && chip('plain', t('Delay: %1', durationText(server.SQLDelay * 1_000))),
  server.PromotionRule !== 'neutral' && chip('plain', server.PromotionRule, `${t('Promotion rule')}: ${server.PromotionRule}`),
  server.InstanceAlias && chip('plain', server.InstanceAlias),
];

/**
 * What a drop onto each server would do, or why it would be refused.
 * @param {Context} context
 */
function dropHints({ read, dragged }) {
  /** @type {Destination[]} */
  const destinations = (dragged && read(path('v2/destinations', ...dragged.target)).value) ?? [];
  return new Map(destinations.map(({ key, possible, operation, why, whyPhrase }) => [address(key),
    possible ? h('p.drop.possible', operationOf(operation[0]).title) : h('p.drop', serviceText(why, whyPhrase))]));
}

/** @param {Context} context @param {Cluster} cluster @param {Instance[]} servers @param {ClusterState} [state] */
export function topology(context, cluster, servers, state) {
  const locked = new Set(/** @type {{Key: Key}[]} */ (context.read('maintenance').value ?? []).map(lock => address(lock.Key)));
  const readers = new Set(/** @type {{readers?: PlanKey[]}[]} */ (context.read('v2/masters').value?.masters ?? [])
    .flatMap(one => one.readers ?? []).map(key => `${key.host}:${key.port}`));
  const hints = dropHints(context);
  const domain = sharedDomain(servers);
  const hasOneVersion = sharedVersion(servers);

  /** @param {Branch} branch */
  function card({ server, name, parent }) {
    const judged = serverVerdict(server, state);
    const listed = state?.servers?.get(name);
    const duties = { isReader: readers.has(name), isLocked: locked.has(name), drain: drainOf(context, name) };
    const isDetached = state?.detached.some(one => one.server === name);
    const isSelected = name === `${context.route.args.host}:${context.route.args.port}`;
    const isRoot = !isReplica(server) || server.IsCoMaster;
    return h(`div.card.${judged.level}${listed?.roles.includes('master') ? '.master' : ''}${isSelected ? '.selected' : ''}`, [
      h('div.head', [
        serverLink(server.Key, name.replace(`${domain}:`, ':')),
        server.DataCenter && chip('place', server.DataCenter, `${t('Data centre')}: ${server.DataCenter}`),
        isRoot && listed?.label?.code !== 'is-detached' && h('span.role', isDetached ? t('Detached') : roleText(server)),
        lagText(server) && h('span.lag', lagText(server), { title: t('Lag') }),
      ], { title: name }),
      h('div.chips', [
        judged.level !== 'ok' && judged.text && badge(judged),
        isCurrent(server) && (isRoot || !server.ReadOnly) && chip('plain', accessText(server)),
        ...listed && state?.complete ? roleChips(listed) : [],
        ...factChips(server, duties),
        !hasOneVersion && chip('plain', versionText(server)),
      ]),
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
  return h('section.tree', [render(buildTree(servers, state)), showAllButton(context, servers.length)], { 'aria-label': t('Topology'), 'data-scope': 'tree' });
}
