// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The problems of the service itself, and the switches that keep it from failing over.
import { h } from './dom.js';
import { t } from './i18n.js';
import { actionButton } from './parts.js';

/** @param {Level} level @param {string} text @param {Child[]} buttons @returns {Markup} */
const banner = (level, text, ...buttons) => h(`div.notice.head.${level}`, [h('span', text), h('div.row', buttons)]);
/** @param {Context} context @returns {string | undefined} */
const globalState = ({ read }) => read('check-global-recoveries').value;
/** @param {NodeHealth} health */
export const leaderOf = health => health.ActiveNode?.Hostname && (health.RaftLeader || health.ActiveNode.Hostname);

/** @param {NodeHealth} health @param {Caller} caller */
function nodeBanner(health, { node: { failedMembers } }) {
  const leader = leaderOf(health);
  if (!leader) return banner('critical', t('Baton has no leader: there is no automatic failover.'));
  if (failedMembers) return failedMembers.length > 0 && banner('warning', t('Raft nodes down or unhealthy: %1', failedMembers.map(one => one.name).join(', ')));
  return !health.IsActiveNode && banner('info', t('This node shows stored data. The leader, %1, may know of more problems.', leader));
}

/** @param {Context} context @returns {Markup[]} */
export function serviceProblems(context) {
  const [health, caller] = [context.read('health'), context.read('v2/caller')];
  /** @type {Brake | undefined} */
  const brake = context.read('v2/failover-brake').value;
  /** @param {string} cluster @param {string} subject */
  const release = (cluster, subject) => actionButton(context, { kind: 'release-failover-brake', subject, target: [cluster] }, t('Release %1', subject));
  return [
    health.fresh && caller.value && nodeBanner(health.value, caller.value),
    globalState(context) === 'disabled' && banner('warning', t('Recoveries are disabled in all clusters.'),
      actionButton(context, { kind: 'enable-global-recoveries', subject: '', target: [] })),
    brake?.engaged && banner('critical', t('The failover brake is engaged: a cluster does not fail over until you release it.'),
      ...brake.waiting.map(cluster => release(cluster, cluster)), release('*', t('all clusters'))),
  ].filter(Boolean);
}

/** @param {Context} context */
export const fleetButtons = context => h('div.row', [
  actionButton(context, { kind: 'discover', subject: '', target: [] }),
  globalState(context) === 'enabled' && actionButton(context, { kind: 'disable-global-recoveries', subject: '', target: [] }),
]);
