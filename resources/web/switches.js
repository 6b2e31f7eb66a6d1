// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of what keeps Baton from failing over: the global switch, the brake, and a cluster's pause.
import { h } from './dom.js';
import { clusterTitle } from './health.js';
import { t, timeText } from './i18n.js';
import { actionButton } from './parts.js';

/** @param {Level} level @param {string} text @param {Child[]} buttons */
const banner = (level, text, ...buttons) => h(`div.notice.head.${level}`, [h('span', text), h('div.row', buttons)]);
/** @param {Context} context @returns {string | undefined} */
const globalState = ({ read }) => read('check-global-recoveries').value;

/** @param {Context} context @returns {Child[]} */
export function fleetBanners(context) {
  /** @type {Brake | undefined} */
  const brake = context.read('v2/failover-brake').value;
  /** @param {string} cluster @param {string} subject */
  const release = (cluster, subject) => actionButton(context, { kind: 'release-failover-brake', subject, target: [cluster] }, t('Release %1', subject));
  return [
    globalState(context) === 'disabled' && banner('warning', t('Recoveries are disabled in all clusters.'),
      actionButton(context, { kind: 'enable-global-recoveries', subject: '', target: [] })),
    brake?.engaged && banner('critical', t('The failover brake is engaged: a cluster does not fail over until you release it.'),
      ...brake.waiting.map(cluster => release(cluster, cluster)), release('*', t('all clusters'))),
  ];
}

/** @param {Context} context */
export const fleetButtons = context => h('div.row', [
  actionButton(context, { kind: 'discover', subject: '', target: [] }),
  globalState(context) === 'enabled' && actionButton(context, { kind: 'disable-global-recoveries', subject: '', target: [] }),
]);

/** @param {Context} context @param {Cluster} cluster */
export function clusterControls(context, cluster) {
  /** @type {Pause[]} */
  const pauses = context.read('v2/failover-pauses').value ?? [];
  const pause = pauses.find(one => one.cluster === cluster.ClusterName);
  /** @param {string} kind */
  const button = kind => actionButton(context, { kind, subject: clusterTitle(cluster), target: [cluster.ClusterName], cluster });
  const until = pause?.end ? t('It resumes at %1.', timeText(pause.end)) : '';
  return h('div', [
    pause && banner('warning', `${t('Failover is paused (%1: %2).', pause.owner, pause.reason)} ${until}`, button('resume-failover')),
    h('div.row', [button('graceful-master-takeover-auto'), button('rolling-restart'), !pause && button('pause-failover')]),
  ]);
}
