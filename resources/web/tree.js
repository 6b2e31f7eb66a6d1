// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import { address, compareNames, isLost, isReplica, serverVerdict, worstFirst } from './health.js';

/** @typedef {{server: Instance, name: string, level: Level, parent?: Branch, children: Branch[]}} Branch */

/**
 * Gives each branch the worst level within it. The order is by data centre and name, so that no card moves when its health changes.
 * @param {Branch[]} branches
 */
function sortBranches(branches) {
  for (const branch of branches) {
    const [worst] = [...sortBranches(branch.children)].sort(worstFirst);
    if (worst && worstFirst(worst, branch) < 0) branch.level = worst.level;
  }
  return branches.sort((a, b) => compareNames(a.server.DataCenter, b.server.DataCenter) || compareNames(a.name, b.name));
}

/**
 * The roots of the topology. Every server occurs once, and an old master comes last; a replication loop is cut above a writable member, if it has one.
 * @param {Instance[]} servers @param {ClusterState} [state] @returns {Branch[]}
 */
export function buildTree(servers, state) {
  /** @type {Branch[]} */
  const branches = servers.map(server => ({ server, name: address(server.Key), level: serverVerdict(server, state).level, children: [] }));
  const byName = new Map(branches.map(branch => [branch.name, branch]));
  for (const branch of branches.sort((a, b) => Number(b.server.ReadOnly) - Number(a.server.ReadOnly))) {
    const { server } = branch;
    const parent = byName.get(address(isReplica(server) ? server.MasterKey : server.ReplicationGroupPrimaryInstanceKey));
    let ancestor = parent;
    while (ancestor && ancestor !== branch) ancestor = ancestor.parent;
    if (!parent || ancestor) continue;
    branch.parent = parent;
    parent.children.push(branch);
  }
  return sortBranches(branches.filter(branch => !branch.parent)).sort((a, b) => Number(isLost(a.server)) - Number(isLost(b.server)));
}
