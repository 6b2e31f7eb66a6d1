// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Computes the whole page from the route and the responses so far.
import { clusterView, clustersView, poolsView, problemsView, readServers, searchView } from './clusters.js';
import { h } from './dom.js';
import { readFleet } from './fleet.js';
import { verdict } from './health.js';
import { t, timeText } from './i18n.js';
import { badge, facts, link, note, pending } from './parts.js';
import { auditView, detectionsView, recoveriesView, recoveryView } from './records.js';
import { fleetButtons, leaderOf, serviceProblems } from './switches.js';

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

/** @type {Record<string, (context: Context, fleet: Fleet) => Child[]>} */
const VIEWS = {
  clusters: clustersView, problems: problemsView, cluster: clusterView, pools: poolsView, search: searchView,
  recoveries: recoveriesView, recovery: recoveryView, detections: detectionsView, audit: auditView, status: statusView,
};

/** @param {Route} route @param {Verdict} count */
function navigation({ view }, count) {
  return [
    [t('Clusters'), 'clusters', 'clusters', 'cluster', 'pools'],
    [t('Problems'), 'clusters-analysis', 'problems'],
    [t('Recoveries'), 'audit-recovery', 'recoveries', 'recovery', 'detections'],
    [t('Audit'), 'audit', 'audit'],
  ].map(([text, href, ...views]) => h('a', [text, views.includes('problems') && badge(count)],
    { href, 'aria-current': String(views.includes(view)) }));
}

/**
 * The number of all problems, at the level of the worst. A question mark says that there may be more.
 * @param {Fleet} fleet
 */
function problemCount({ states, complete }) {
  const count = states.flatMap(state => state.problems).length;
  return verdict(count ? states[0].level : 'info', complete ? `${count}` : `${count || ''}?`);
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
  const context = { route, read: path => poller.read(path), now: poller.now(), trusted, fromStandby, mayWrite, mayAct, showAll, dragged };
  if (route.view === 'cluster') readServers(context); // requests are sent in this order, and those of the fleet take longer
  const fleet = readFleet(context);
  const main = VIEWS[route.view](context, fleet);
  const banners = serviceProblems(context);
  const count = problemCount(fleet);
  const stale = poller.stalest();
  const error = health.error ?? caller.error ?? stale?.error;
  const connection = trusted ? verdict('info', t('Live')) : verdict('unknown', t('Unknown'));
  const regions = {
    main,
    navigation: navigation(route, count),
    connection: [badge(stale ? verdict('critical', t('Stale')) : connection)],
    alert: [(stale || error) && h('p', [stale && h('strong', t('Stale: last updated %1.', timeText(stale.loadedAt))), ' ', error])],
    notices: route.view === 'problems' ? [] : banners,
    about: [
      caller.value?.mayWrite === false && note(t('You have read-only access.')),
      link(t('Status'), 'status'),
    ],
  };
  return { regions, count: count.text, states: fleet.states, stale: Boolean(stale), mayAct, user: caller.value?.user ?? '' };
}
