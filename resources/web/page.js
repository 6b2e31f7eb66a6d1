// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Computes the whole page from the route and the responses so far.
import { clusterView, clustersView, poolsView, problemsView, searchView } from './clusters.js';
import { h } from './dom.js';
import { verdict } from './health.js';
import { t, timeText } from './i18n.js';
import { badge, facts, link, note, notice, pending } from './parts.js';
import { auditView, detectionsView, recoveriesView, recoveryView } from './records.js';
import { fleetBanners, fleetButtons } from './switches.js';

/** @param {NodeHealth} health */
const leaderOf = health => health.ActiveNode?.Hostname && (health.RaftLeader || health.ActiveNode.Hostname);

/** @param {Context} context @returns {Child[]} */
function statusView(context) {
  /** @type {Resource<NodeHealth>} */
  const health = context.read('health');
  return [
    h('h1', t('Status')),
    health.value ? h('div.card', facts([[t('Node'), health.value.Hostname], [t('Leader'), leaderOf(health.value)]])) : pending(health),
    fleetButtons(context),
    note(t('Agents and seeds are managed through the API.')),
    h('div.row', link('OpenAPI', '../api/openapi.json')),
  ];
}

/** @type {Record<string, (context: Context) => Child[]>} */
const VIEWS = {
  clusters: clustersView, problems: problemsView, cluster: clusterView, pools: poolsView, search: searchView,
  recoveries: recoveriesView, recovery: recoveryView, detections: detectionsView, audit: auditView, status: statusView,
};

/** @param {Route} route */
function navigation({ view }) {
  return [
    [t('Clusters'), 'clusters', 'clusters', 'cluster', 'pools'],
    [t('Problems'), 'clusters-analysis', 'problems'],
    [t('Recoveries'), 'audit-recovery', 'recoveries', 'recovery', 'detections'],
    [t('Audit'), 'audit', 'audit'],
  ].map(([text, href, ...views]) => h('a', text, { href, 'aria-current': String(views.includes(view)) }));
}

/** @param {NodeHealth} health @param {Caller} caller */
function nodeNotice(health, { node: { failedMembers } }) {
  const leader = leaderOf(health);
  if (!leader) return notice('critical', t('Baton has no leader: there is no automatic failover.'));
  if (failedMembers) return failedMembers.length > 0 && notice('warning', t('Raft nodes down or unhealthy: %1', failedMembers.map(one => one.name).join(', ')));
  return !health.IsActiveNode && notice('info', t('This node shows stored data. The leader, %1, may know of more problems.', leader));
}

/**
 * `regions` are keyed by element id.
 * @param {import('./api.js').Poller} poller @param {Route} route @param {boolean} showAll @param {Action} [dragged]
 */
export function renderPage(poller, route, showAll, dragged) {
  const health = /** @type {Resource<NodeHealth>} */ (poller.read('health'));
  const caller = /** @type {Resource<Caller>} */ (poller.read('v2/caller'));
  const trusted = health.fresh && Boolean(health.value && leaderOf(health.value));
  const fromStandby = Boolean(health.value && !health.value.IsActiveNode && !health.value.RaftLeader);
  const mayWrite = caller.value?.mayWrite === true;
  const mayAct = mayWrite && trusted && poller.isCurrent();
  /** @type {Context} */
  const context = { route, read: path => poller.read(path), trusted, fromStandby, mayWrite, mayAct, showAll, dragged };
  const main = VIEWS[route.view](context);
  const banners = fleetBanners(context);
  const stale = poller.stalest();
  const error = health.error ?? caller.error ?? stale?.error;
  const connection = trusted ? verdict('info', t('Live')) : verdict('unknown', t('Unknown'));
  const regions = {
    main,
    navigation: navigation(route),
    connection: [badge(stale ? verdict('critical', t('Stale')) : connection)],
    alert: [(stale || error) && h('p', [stale && h('strong', t('Stale: last updated %1.', timeText(stale.loadedAt))), ' ', error])],
    notices: [health.fresh && health.value && caller.value && nodeNotice(health.value, caller.value), ...banners],
    about: [
      caller.value?.mayWrite === false && note(t('You have read-only access.')),
      link(t('Status'), 'status'),
    ],
  };
  return { regions, stale: Boolean(stale), mayAct, user: caller.value?.user ?? '' };
}
