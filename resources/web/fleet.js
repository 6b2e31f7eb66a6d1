// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Joins the API's lists into one state for each cluster.
import { clusterTitle, compareNames, stateVerdict, worstFirst } from './health.js';
import { operationOf } from './operations.js';

/**
 * The API gives a replaced master a cluster of its own. The page shows it with the cluster that it has left.
 * @param {Context} context @returns {OldMaster[]}
 */
export const oldMasters = ({ read }) => read('v2/old-masters').value ?? [];

/**
 * The number of requests does not grow with the fleet.
 * @param {Context} context @returns {Fleet}
 */
export function readFleet(context) {
  const { read, trusted, fromStandby } = context;
  const clusters = /** @type {Resource<Cluster[]>} */ (read('clusters-info'));
  const assessments = /** @type {Resource<Assessment[]>} */ (read('v2/assessments?cached=1'));
  const downtimed = /** @type {Resource<Instance[]>} */ (read('downtimed'));
  const sources = [assessments, downtimed];
  const complete = trusted && clusters.fresh && sources.every(source => source.fresh);
  const assessed = new Map(assessments.value?.map(one => [one.cluster, one]));
  const homes = new Map(assessments.value?.flatMap(one => one.detached.map(({ server }) => [server, one.cluster])));
  /** @type {Map<string, ClusterState>} */
  const states = new Map(clusters.value?.filter(({ ClusterName: name }) => assessed.has(name) || !homes.has(name)).map(cluster => {
    const { state, problems, detached, figures, servers, advice } = assessed.get(cluster.ClusterName) ?? { state: '', problems: [], detached: [] };
    // Good news needs current data from the leader.
    const shown = stateVerdict(state === 'ok' && (!complete || fromStandby) ? '' : state);
    return [cluster.ClusterName, {
      cluster, state, ...shown, problems, advice, detached, figures, servers: servers && new Map(servers.map(one => [one.server, one])),
      downtimed: [], isFresh: assessments.fresh, complete,
    }];
  }));
  for (const server of downtimed.value ?? []) states.get(homes.get(server.ClusterName) ?? server.ClusterName)?.downtimed.push(server);
  const ranked = [...states.values()].sort((a, b) => worstFirst(a, b) || Number(b.state === 'failed') - Number(a.state === 'failed')
    || compareNames(clusterTitle(a.cluster), clusterTitle(b.cluster)));
  return { clusters, complete, failed: sources.find(source => source.error && !source.value), states: ranked };
}

/**
 * The clusters whose problems the dialog of this action shows.
 * @param {Action} action @param {ClusterState[]} states
 */
export function affectedBy({ kind, cluster, target }, states) {
  if (cluster) return states.filter(state => clusterTitle(state.cluster) === clusterTitle(cluster));
  if (kind === 'release-failover-brake' && target[0] !== '*') return states.filter(state => clusterTitle(state.cluster) === target[0]);
  if (!['release-failover-brake', 'enable-global-recoveries'].includes(kind)) return [];
  return states.filter(state => state.state === 'failed');
}

/**
 * What the service says it costs if this action lifts a blocker. Of replicas that are all in a downtime it names one, but any of them lifts that.
 * @param {Action} action @param {ClusterState[]} states @returns {{name: string, price: Wording}[]}
 */
export function pricesOf(action, states) {
  const name = operationOf(action.kind).lifts ?? action.kind;
  /** @param {Problem} problem */
  const isLifted = ({ riskyCommand: risky, servers }) => risky?.name === name && (risky.server !== servers[0] || risky.server === action.subject);
  return affectedBy(action, states).flatMap(({ cluster, problems }) => {
    const price = problems.find(isLifted)?.price;
    return price ? { name: clusterTitle(cluster), price } : [];
  });
}
