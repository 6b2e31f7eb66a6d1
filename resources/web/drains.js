// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The drains of a cluster, and the preview of one.
import { h } from './dom.js';
import { verdict } from './health.js';
import { t, wordingText } from './i18n.js';
import { actionButton, badge, note, notice, section } from './parts.js';

/** @param {Context} context @returns {Drain[]} */
const openDrains = ({ read }) => /** @type {Drain[]} */ (read('v2/drains').value ?? []).filter(drain => drain.state !== 'ended');

/**
 * The names of the servers that are drained.
 * @param {Context} context
 */
export const drainedServers = context => new Set(openDrains(context).filter(drain => drain.isInForce)
  .flatMap(drain => drain.clusters.flatMap(part => part.servers)));

/** @param {Drain} drain */
function drainVerdict({ state, isInForce }) {
  if (!isInForce) return verdict(state === 'blocked' ? 'warning' : 'info', t('not back in service yet'));
  return state === 'safe' ? verdict('ok', t('safe to switch off')) : verdict(state === 'blocked' ? 'warning' : 'info', t('not safe to switch off'));
}

/** @param {Drain} drain @returns {Child[]} */
export const drainPreview = drain => [
  h('p.outcome', t('Baton moves its clients and replicas away, and then says whether it is safe to switch off. It keeps replicating.')),
  ...drain.clusters.flatMap(part => [
    ...part.changes.map(change => h('p', wordingText(change))),
    ...part.notes.map(one => notice('warning', wordingText(one))),
    part.why && notice('critical', wordingText(part.why)),
  ]),
  drain.why && notice('critical', wordingText(drain.why)),
];

/** @param {Context} context @param {Drain} drain */
const drainCard = (context, drain) => h('div.card', [
  h('div.head', [h('strong', drain.name), badge(drainVerdict(drain))]),
  note(`${drain.owner}: ${drain.reason}`),
  drain.why && h('p', wordingText(drain.why)),
  ...drain.clusters.map(part => part.why && part.why.code !== 'drain-queued' && h('p', `${part.cluster}: ${wordingText(part.why)}`)),
  drain.isInForce && h('div.row', actionButton(context, { kind: 'end-drain', subject: drain.name, target: [drain.kind, drain.name, drain.owner] })),
]);

/** @param {Context} context @param {string} title the cluster's alias, or else its name */
export function drainsSection(context, title) {
  const drains = openDrains(context).filter(drain => drain.clusters.some(part => part.cluster === title));
  return drains.length > 0 && section(t('Drains'), ...drains.map(drain => drainCard(context, drain)));
}
