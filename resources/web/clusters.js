// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The views of the present: all clusters, problems, one cluster, its pools, search.
import { doctorView } from './doctor.js';
import { h } from './dom.js';
import { drainsSection } from './drains.js';
import { oldMasters } from './fleet.js';
import { figureTitles, figureView, figuresView, headline, leadingProblems } from './headline.js';
import { address, clusterTitle } from './health.js';
import { t, wordingText } from './i18n.js';
import { jobsSection } from './jobs.js';
import { lagSection } from './lag.js';
import { clusterAction, keyOf } from './operations.js';
import { ROW_LIMIT, actionButton, filterField, link, list, note, notice, pending, section, serverLink, showAllButton, table } from './parts.js';
import { clusterBadge, otherRemedies, problemList } from './problemview.js';
import { unacknowledged } from './records.js';
import { path } from './routes.js';
import { serverDetails, serverTable, sharedVersion } from './servers.js';
import { fleetButtons, serviceProblems } from './switches.js';
import { topology } from './topology.js';

/** @param {ClusterState} state */
const clusterLink = ({ cluster }) => link(clusterTitle(cluster), path('cluster', cluster.ClusterName));

/** @param {ClusterState} state */
function clusterRow(state) {
  const { cluster, problems } = state;
  return h(`tr.card.${state.level}`, [
    h('td.name', clusterLink(state)),
    h('td.short', clusterBadge(state)),
    h('td.short', String(cluster.CountInstances), { 'data-label': t('Servers') }),
    ...figureTitles().map(([name, title]) => h('td.short', figureView(state, name), { 'data-label': title })),
    h('td.text', [problems[0] && h('p', wordingText(problems[0])), problems.length > 1 && note(t('Problems: %1', problems.length))]),
  ]);
}

/** @param {Context} context @param {ClusterState[]} states */
const clusterTable = (context, states) => h('div', [
  table('clusters', [t('Cluster'), t('Status'), t('Servers'), ...figureTitles().map(([, title]) => title), t('Problems')],
    states.slice(0, context.showAll ? Infinity : ROW_LIMIT).map(clusterRow)),
  showAllButton(context, states.length),
]);

/** @param {ClusterState[]} states @param {string} text */
function matching(states, text) {
  const words = text.toLowerCase().split(/\s+/);
  return states.filter(({ cluster }) => words.every(word => `${cluster.ClusterAlias} ${cluster.ClusterName}`.toLowerCase().includes(word)));
}

const noClusters = () => notice('unknown', t('Baton monitors no servers yet.'));

/** @param {Context} context @param {Fleet} fleet @returns {Child[]} */
export function clustersView(context, { clusters, states, failed }) {
  const shown = matching(states, context.route.args.s);
  return [
    h('div.title', [h('h1', t('Clusters')), filterField('clusters', t('Filter by name or master')), fleetButtons(context)]),
    clusters.value ? failed && pending(failed) : pending(clusters),
    shown.length ? clusterTable(context, shown) : clusters.value && (states.length ? note(t('Nothing found.')) : noClusters()),
    unacknowledged(context, () => true),
  ];
}

/** @param {Context} context @param {Fleet} fleet @returns {Child[]} */
export function problemsView(context, { clusters, states, failed }) {
  const troubled = states.filter(state => state.level !== 'ok' || state.downtimed.length);
  const banners = serviceProblems(context);
  return [
    h('h1', t('Problems')),
    clusters.value ? failed && pending(failed) : pending(clusters),
    h('div', banners),
    clusters.value && !banners.length && states.every(state => state.level === 'ok') && (states.length ? notice('ok', t('No problems.')) : noClusters()),
    list(context, troubled, state => h('section', [
      h('div.title', [h('h2', clusterLink(state)), clusterBadge(state)]),
      problemList(context, state),
    ])),
  ];
}

/**
 * A cluster is named after its master. A page that is open during a failover, and the link in an alert,
 * must show the new master's cluster and not the old master alone.
 * @param {Context} context
 * @returns {{servers: Resource<Instance[]>, former?: string}}
 */
export function readServers(context) {
  const { cluster, alias, host, port } = context.route.args;
  const asked = host ? `${host}:${port}` : cluster;
  const replaced = oldMasters(context).find(one => address(one.key) === asked);
  const home = replaced ?? /** @type {Assessment[]} */ (context.read('v2/assessments?cached=1').value ?? [])
    .find(one => one.detached.some(({ server }) => server === asked));
  if (home) return { servers: context.read(path('cluster', home.cluster)), former: replaced && asked };
  if (cluster) return { servers: context.read(path('cluster', cluster)) };
  return { servers: context.read(alias ? path('cluster/alias', alias) : path('cluster/instance', host, port)) };
}

/** @param {Context} context @param {Cluster} cluster */
function clusterMenu(context, cluster) {
  const isPaused = /** @type {Pause[]} */ (context.read('v2/failover-pauses').value ?? []).some(pause => pause.cluster === cluster.ClusterName);
  const kinds = ['graceful-master-takeover-auto', 'rolling-restart', isPaused ? 'resume-failover' : 'pause-failover'];
  return actionButton(context, { ...clusterAction('menu', cluster), kinds }, t('Cluster operations'), { 'class': 'quiet', 'aria-haspopup': 'dialog' });
}

/** @param {Context} context @param {Fleet} fleet @returns {Child[]} */
export function clusterView(context, { states, failed }) {
  const { cluster, alias, host, port } = context.route.args;
  const { servers, former } = readServers(context);
  const selected = host ? { Hostname: host, Port: Number(port) } : undefined;
  if (!servers.value?.length) return [h('h1', selected ? address(selected) : cluster ?? alias), servers.value ? note(t('Nothing found.')) : pending(servers)];
  const name = servers.value[0].ClusterName;
  const assessed = states.find(one => one.cluster.ClusterName === name);
  const state = servers.fresh ? assessed : undefined;
  const info = assessed?.cluster ?? { ClusterName: name, ClusterAlias: '', CountInstances: servers.value.length };
  const title = clusterTitle(info);
  const members = new Set(servers.value.map(server => address(server.Key)));
  /** @type {Instance[]} */
  const detached = (assessed?.detached ?? []).filter(one => !members.has(one.server)).map(one => keyOf(one.server))
    .flatMap(key => context.read(path('instance', key.Hostname, key.Port)).value ?? []);
  /** @type {Resource<Readiness[]>} */
  const readiness = context.read(path('v2/readiness', name));
  const leading = leadingProblems(state);
  const problems = assessed && problemList(context, assessed, leading);
  return [
    h('div.title', [h('h1', title), state && clusterBadge(state), h('span.muted', sharedVersion(servers.value)), h('div.row', clusterMenu(context, info))]),
    failed && pending(failed),
    state?.state && !state.figures && notice('info', t('The leader runs an older version of Baton, which gives no figures and no states of servers.')),
    former && notice('info', t('%1 was replaced by %2.', former, name)),
    headline(context, state, readiness.fresh ? readiness.value ?? [] : []),
    figuresView(state),
    h('div.board', [
      topology(context, info, [...servers.value, ...detached], assessed && { ...assessed, complete: assessed.complete && servers.fresh }),
      h('aside', [
        selected && section(address(selected), serverDetails(context, selected, info, state)),
        h('div', leading.map(one => otherRemedies(context, info, one))),
        problems && h('div.problems', section(leading.length ? t('Further problems') : t('Problems'), problems)),
        unacknowledged(context, one => [one.AnalysisEntry.AnalyzedInstanceKey, one.SuccessorKey].some(key => key && members.has(address(key))), info),
        drainsSection(context, title),
        lagSection(context, name),
        jobsSection(context, name),
        doctorView(context, readiness.value ?? []),
        h('div.row', link(t('Recoveries'), title === name ? 'audit-recovery' : path('audit-recovery/alias', title))),
      ]),
    ]),
  ];
}

/** @param {Context} context @returns {Child[]} */
export function poolsView(context) {
  const { cluster } = context.route.args;
  /** @type {Resource<Record<string, Key[]>>} */
  const pools = context.read(path('cluster-pool-instances', cluster));
  const sections = Object.entries(pools.value ?? {}).map(([name, keys]) => section(name, list(context, keys, serverLink)));
  return [h('h1', t('Pools')), link(cluster, path('cluster', cluster)), pools.value ? !sections.length && note(t('Nothing found.')) : pending(pools), ...sections];
}

/** @param {Context} context @param {Fleet} fleet @returns {Child[]} */
export function searchView(context, { states }) {
  const text = context.route.args.s.trim();
  if (!text) return [h('h1', t('Search')), note(t('Cluster, host, data centre, version or tag'))];
  const clusters = matching(states, text);
  /** @type {Resource<Instance[]>} */
  const servers = context.read(`search?wide=1&s=${encodeURIComponent(text)}`);
  return [
    h('h1', `${t('Search')}: ${text}`),
    clusters.length > 0 && section(t('Clusters'), clusterTable(context, clusters)),
    servers.value ? servers.value.length > 0 && section(t('Servers'), serverTable(context, servers.value, servers.fresh, states)) : pending(servers),
    !clusters.length && servers.value?.length === 0 && note(t('Nothing found.')),
  ];
}
