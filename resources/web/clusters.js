// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The views of the present: all clusters, problems, one cluster, its pools, search.
import { h } from './dom.js';
import { oldMasters, readFleet } from './fleet.js';
import { LEVELS, address, clusterTitle, verdict } from './health.js';
import { t } from './i18n.js';
import { jobsSection } from './jobs.js';
import { badge, link, list, note, notice, pending, section, serverLink } from './parts.js';
import { findingList, levelText, readinessList } from './problems.js';
import { unacknowledged } from './records.js';
import { path } from './routes.js';
import { serverCard, serverDetails, topology } from './servers.js';
import { clusterControls, fleetButtons } from './switches.js';

/** @param {ClusterState} state */
const clusterLink = ({ cluster }) => link(clusterTitle(cluster), path('cluster', cluster.ClusterName));

/** @param {ClusterState & {verdicts: Verdict[]}} state */
function clusterCard(state) {
  const [worst, ...others] = state.verdicts;
  return h(`div.card.linked.${worst.level}`, [
    h('div.head', [clusterLink(state), badge(worst)]),
    h('p', others.map(one => one.text).join(' · ')),
    note(`${state.cluster.ClusterName} · ${t('Servers: %1', state.cluster.CountInstances)}`),
  ]);
}

const noClusters = () => notice('unknown', t('Baton monitors no servers yet.'));

/** @param {Context} context @returns {Child[]} */
export function clustersView(context) {
  const { clusters, states, failed } = readFleet(context);
  const counts = LEVELS.map(level => {
    const count = states.filter(state => state.level === level).length;
    return count > 0 && badge(verdict(level, `${levelText(level)} ${count}`));
  });
  return [
    h('div.head', [h('h1', t('Clusters')), fleetButtons(context)]),
    h('div.row', counts),
    failed && pending(failed),
    clusters.value?.length === 0 && noClusters(),
    h('div.columns', [h('div.clusters', clusters.value ? list(context, states, clusterCard) : pending(clusters)), unacknowledged(context, () => true)]),
  ];
}

/** @param {Context} context @returns {Child[]} */
export function problemsView(context) {
  const { clusters, states, failed } = readFleet(context);
  const troubled = states.filter(state => state.level !== 'ok');
  return [
    h('h1', t('Problems')),
    clusters.value ? failed && pending(failed) : pending(clusters),
    clusters.value && !troubled.length && (states.length ? notice('ok', t('No problems.')) : noClusters()),
    list(context, troubled, state => h('section', [
      h('h2', clusterLink(state)),
      findingList(context, state.findings),
      list(context, state.servers, server => serverCard(server, false)),
      readinessList(context, state),
    ])),
  ];
}

/**
 * A cluster is named after its master. A page that is open during a failover, and the link in an alert,
 * must show the new master's cluster and not the old master alone.
 * @param {Context} context
 * @returns {{servers: Resource<Instance[]>, former?: string}}
 */
function readServers(context) {
  const { cluster, alias, host, port } = context.route.args;
  const asked = host ? `${host}:${port}` : cluster;
  const replaced = oldMasters(context).find(one => address(one.key) === asked);
  if (replaced) return { servers: context.read(path('cluster', replaced.cluster)), former: asked };
  if (cluster) return { servers: context.read(path('cluster', cluster)) };
  return { servers: context.read(alias ? path('cluster/alias', alias) : path('cluster/instance', host, port)) };
}

/** @param {Context} context @returns {Child[]} */
export function clusterView(context) {
  const { cluster, alias, host, port } = context.route.args;
  const { states, complete, failed } = readFleet(context);
  const { servers, former } = readServers(context);
  const selected = host ? { Hostname: host, Port: Number(port) } : undefined;
  if (!servers.value?.length) return [h('h1', selected ? address(selected) : cluster ?? alias), servers.value ? note(t('Nothing found.')) : pending(servers)];
  const name = servers.value[0].ClusterName;
  const state = states.find(one => one.cluster.ClusterName === name);
  const info = state?.cluster ?? { ClusterName: name, ClusterAlias: '', CountInstances: servers.value.length };
  const title = clusterTitle(info);
  const members = new Set(servers.value.map(server => address(server.Key)));
  /** @type {Instance[]} */
  const detached = oldMasters(context).filter(one => one.cluster === name && !members.has(address(one.key)))
    .flatMap(({ key }) => context.read(path('instance', key.Hostname, key.Port)).value ?? []);
  return [
    h('div.head.title', [h('h1', title), state && servers.fresh && badge(state.verdicts[0])]),
    failed && pending(failed),
    former && notice('info', t('%1 was replaced by %2.', former, name)),
    selected && section(address(selected), serverDetails(context, selected)),
    state && state.findings.length > 0 && section(t('Problems'), findingList(context, state.findings)),
    clusterControls(context, info),
    section(t('Topology'), topology(context, info, [...servers.value, ...detached], Boolean(state) && complete && servers.fresh, state?.findings ?? [])),
    h('div.columns', [
      section(t('Readiness'), state ? readinessList(context, state) : notice('unknown', t('Readiness unknown'))),
      h('div', [
        unacknowledged(context, one => [one.AnalysisEntry.AnalyzedInstanceKey, one.SuccessorKey].some(key => key && members.has(address(key)))),
        jobsSection(context, name),
      ]),
    ]),
    h('div.row', link(t('Recoveries'), title === name ? 'audit-recovery' : path('audit-recovery/alias', title))),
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

/** @param {Context} context @returns {Child[]} */
export function searchView(context) {
  const text = context.route.args.s.trim();
  if (!text) return [h('h1', t('Search')), note(t('Cluster, host, version or tag'))];
  const { states, complete, findings } = readFleet(context);
  const clusters = states.filter(state => clusterTitle(state.cluster).toLowerCase().includes(text.toLowerCase()));
  const isTag = /^[^=,~]+(=[^,]*)?$/.test(text);
  /** @type {Resource<Instance[]>} */
  const servers = context.read(`search?s=${encodeURIComponent(text)}`);
  /** @type {Resource<Key[]>} */
  const tagged = isTag ? context.read(`tagged?tag=${encodeURIComponent(text)}`) : { value: [], fresh: true };
  return [
    h('h1', `${t('Search')}: ${text}`),
    clusters.length > 0 && section(t('Clusters'), list(context, clusters, clusterCard)),
    servers.value ? servers.value.length > 0 && section(t('Servers'),
      list(context, servers.value, server => serverCard(server, complete && servers.fresh, findings))) : pending(servers),
    tagged.value ? tagged.value.length > 0 && section(t('Tags'), list(context, tagged.value, key => h('div.card', serverLink(key)))) : pending(tagged),
    [clusters, servers.value, tagged.value].every(found => found?.length === 0) && note(t('Nothing found.')),
  ];
}
