// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Joins the API's lists into one state for each cluster.
import { address, rankClusters } from './health.js';
import { path } from './routes.js';

/**
 * The API gives a replaced master a cluster of its own. The page shows it with the cluster that it has left.
 * @param {Context} context @returns {OldMaster[]}
 */
export const oldMasters = ({ read }) => read('v2/old-masters').value ?? [];

/**
 * Without `clusters.value` there are no states; `failed` is any other source that could not be loaded.
 * @param {Context} context
 */
export function readFleet(context) {
  const { read, trusted, fromStandby } = context;
  const clusters = /** @type {Resource<Cluster[]>} */ (read('clusters-info'));
  const problems = /** @type {Resource<Instance[]>} */ (read('problems'));
  const downtimed = /** @type {Resource<Instance[]>} */ (read('downtimed'));
  const findings = /** @type {Resource<Finding[]>} */ (read('v2/findings'));
  const readiness = /** @type {Resource<Readiness[]>} */ (read(context.route.view === 'problems' ? 'v2/readiness' : 'v2/readiness?summary=1'));
  const sources = [problems, downtimed, findings, readiness];
  const complete = trusted && clusters.fresh && sources.every(source => source.fresh);
  /** @type {Map<string, ClusterState>} */
  const states = new Map(clusters.value?.map(cluster => [cluster.ClusterName,
    { cluster, servers: [], findings: [], readiness: [], isGroup: false, complete, fromStandby }]));
  const left = new Map(oldMasters(context).filter(one => states.has(one.cluster)).map(one => [address(one.key), one.cluster]));
  /** @param {string} name */
  const stateOf = name => states.get(left.get(name) ?? name);
  for (const server of [...problems.value ?? [], ...downtimed.value ?? []]) stateOf(server.ClusterName)?.servers.push(server);
  for (const finding of findings.value ?? []) stateOf(finding.analysis.ClusterDetails.ClusterName)?.findings.push(finding);
  for (const one of (clusters.value && readiness.value) ?? []) {
    // A tree within a cluster can have a master, and so a readiness, of its own.
    const name = states.has(one.cluster) ? one.cluster : read(path('instance', one.master.Hostname, one.master.Port)).value?.ClusterName;
    states.get(name)?.readiness.push(one);
  }
  for (const name of left.keys()) states.delete(name);
  if (readiness.value && [...states.values()].some(state => !state.readiness.length)) {
    for (const master of /** @type {Instance[]} */ (read('masters').value ?? [])) {
      const state = states.get(master.ClusterName);
      if (state) state.isGroup = Boolean(master.ReplicationGroupName);
    }
  }
  return {
    clusters,
    complete,
    findings: findings.value ?? [],
    failed: sources.find(source => source.error && !source.value),
    states: rankClusters([...states.values()]),
  };
}
