// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Joins the API's lists into one state for each cluster.
import { address, clusterTitle } from './health.js';
import { rankClusters, troubledJobs } from './problems.js';
import { path } from './routes.js';

/**
 * The API gives a replaced master a cluster of its own. The page shows it with the cluster that it has left.
 * @param {Context} context @returns {OldMaster[]}
 */
export const oldMasters = ({ read }) => read('v2/old-masters').value ?? [];

/** @param {Context} context @param {Map<string, ClusterFacts>} states @param {Readiness[]} readiness */
function addReadiness({ read }, states, readiness) {
  // A raft leader of an older version makes no statement.
  for (const one of readiness.filter(each => each.statement)) {
    // A tree within a cluster can have a master, and so a readiness, of its own.
    const name = states.has(one.cluster) ? one.cluster : read(path('instance', one.master.Hostname, one.master.Port)).value?.ClusterName;
    states.get(name)?.readiness.push(one);
  }
  if ([...states.values()].every(state => state.readiness.length)) return;
  for (const master of /** @type {Instance[]} */ (read('masters').value ?? [])) {
    const state = states.get(master.ClusterName);
    if (state) state.isGroup = Boolean(master.ReplicationGroupName);
  }
}

/**
 * A cluster without an alias changes its name in a switchover.
 * @param {Job} job @param {Cluster} cluster
 */
const isJobOf = (job, cluster) => job.cluster === clusterTitle(cluster)
  || job.tasks.some(task => [task.server, task.newMaster].includes(cluster.ClusterName));

/**
 * The number of requests does not grow with the fleet.
 * @param {Context} context @returns {Fleet}
 */
export function readFleet(context) {
  const { read, trusted, fromStandby } = context;
  const clusters = /** @type {Resource<Cluster[]>} */ (read('clusters-info?lag=1'));
  const problems = /** @type {Resource<Instance[]>} */ (read('problems'));
  const downtimed = /** @type {Resource<Instance[]>} */ (read('downtimed'));
  const findings = /** @type {Resource<Finding[]>} */ (read('v2/findings'));
  const pauses = /** @type {Resource<Pause[]>} */ (read('v2/failover-pauses'));
  const jobs = /** @type {Resource<Job[]>} */ (read('v2/jobs'));
  const readiness = /** @type {Resource<Readiness[]>} */ (read('v2/readiness?summary=1')); // the largest, so the others do not wait for it
  const sources = [problems, downtimed, findings, readiness, pauses, jobs];
  const complete = trusted && clusters.fresh && sources.every(source => source.fresh);
  const paused = new Map(pauses.value?.map(pause => [pause.cluster, pause]));
  /** @type {Map<string, ClusterFacts>} */
  const states = new Map(clusters.value?.map(cluster => [cluster.ClusterName,
    { cluster, servers: [], findings: [], readiness: [], jobs: [], pause: paused.get(cluster.ClusterName), isGroup: false, complete, fromStandby }]));
  const left = new Map(oldMasters(context).filter(one => states.has(one.cluster)).map(one => [address(one.key), one.cluster]));
  /** @param {string} name */
  const stateOf = name => states.get(left.get(name) ?? name);
  for (const name of left.keys()) states.delete(name);
  for (const server of [...problems.value ?? [], ...downtimed.value ?? []]) stateOf(server.ClusterName)?.servers.push(server);
  for (const finding of findings.value ?? []) stateOf(finding.analysis.ClusterDetails.ClusterName)?.findings.push(finding);
  if (clusters.value && readiness.value && readiness.fresh) addReadiness(context, states, readiness.value.filter(one => !left.has(one.cluster)));
  const facts = [...states.values()];
  for (const job of troubledJobs(jobs.value ?? [], context.now)) facts.find(one => isJobOf(job, one.cluster))?.jobs.push(job);
  return { clusters, complete, failed: sources.find(source => source.error && !source.value), states: rankClusters(facts) };
}

/**
 * The clusters whose statements the dialog of this action shows.
 * @param {Action} action @param {ClusterState[]} states
 */
export function affectedBy({ kind, cluster, target }, states) {
  if (cluster) return states.filter(state => clusterTitle(state.cluster) === clusterTitle(cluster));
  if (kind === 'release-failover-brake' && target[0] !== '*') return states.filter(state => clusterTitle(state.cluster) === target[0]);
  if (!['release-failover-brake', 'enable-global-recoveries'].includes(kind)) return [];
  return states.filter(state => state.readiness.some(one => one.statement.outcome.startsWith('down')));
}
