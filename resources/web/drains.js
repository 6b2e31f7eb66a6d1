// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Drains: the preview of one, its progress, and those of a cluster.
import { h } from './dom.js';
import { verdict } from './health.js';
import { serviceText, t, wordingText } from './i18n.js';
import { actionButton, badge, note, notice, section } from './parts.js';

/** @param {Context} context @returns {Drain[]} */
const openDrains = ({ read }) => /** @type {Drain[]} */ (read('v2/drains').value ?? []).filter(drain => drain.state !== 'ended');

/**
 * The drain that has this server. Of several, it is the user's own.
 * @param {Context} context @param {string} server
 */
export function drainOf(context, server) {
  const drains = openDrains(context).filter(drain => drain.isInForce && drain.clusters.some(part => part.servers.includes(server)));
  return drains.find(drain => drain.owner === context.read('v2/caller').value?.user) ?? drains[0];
}

/** @param {Drain} drain @returns {Verdict} */
export function drainVerdict({ state, isInForce, leftUndone }) {
  if (state === 'safe') return verdict('ok', t('safe to switch off'));
  if (state === 'ended') return leftUndone ? verdict('warning', t('partly done')) : verdict('ok', t('The drain has ended.'));
  if (state === 'blocked') return verdict('warning', isInForce ? t('blocked, not safe to switch off') : t('blocked, not back in service'));
  return verdict('info', isInForce ? t('draining, not safe to switch off yet') : t('not back in service yet'));
}

/** @param {Drain} drain @param {(part: Drain['clusters'][0]) => (Wording | null)[]} select */
const textsOf = ({ clusters }, select) => clusters.flatMap(part => select(part)
  .flatMap(one => (one && one.code !== 'drain-queued' ? `${clusters.length > 1 ? `${part.cluster}: ` : ''}${wordingText(one)}` : [])));
/** @param {Drain} drain */
const obstacles = drain => [...drain.why ? [wordingText(drain.why)] : [], ...textsOf(drain, part => [part.why])];
/** @param {Drain} drain */
const moves = drain => h('ol', textsOf(drain, part => part.changes).map(text => h('li', text)));
/** @param {Drain} drain */
const otherDrains = drain => drain.notes.map(one => notice('warning', wordingText(one)));

/** @param {Drain} drain @returns {Child[]} */
export const drainPreview = drain => [
  ...obstacles(drain).map(text => notice('critical', text)),
  ...textsOf(drain, part => part.notes).map(text => notice('warning', text)),
  ...otherDrains(drain),
  h('p.outcome', t('Baton moves its clients and replicas away, and then says whether it is safe to switch off. It keeps replicating.')),
  drain.kind !== 'server' && h('p', t('Servers: %1', drain.clusters.flatMap(part => part.servers).join(', '))),
  moves(drain),
];

/** @param {Drain} drain @returns {Child[]} */
export const undrainPreview = drain => [
  ...otherDrains(drain),
  h('p.outcome', t('This ends the drain of %1 by %2 (%3).', drain.name, drain.owner, drain.reason)),
  !drain.notes.length && h('p', t('Its servers will serve again once they have caught up. No master moves back.')),
];

/**
 * What it waits for, and what is left to move.
 * @param {Drain} drain @returns {Child[]}
 */
export const drainProgress = drain => [
  note(`${drain.owner}: ${drain.reason}`),
  ...drain.state === 'ended' ? [h('p', serviceText(drain.leftUndone))] : [...obstacles(drain).map(text => h('p', text)), moves(drain)],
];

/** @param {Drain} drain @returns {Action[]} */
export const drainActions = drain => (drain.isInForce ? [...drain.state === 'blocked' ? ['repeat-drain'] : [], 'undrain'] : [])
  .map(kind => ({ kind, subject: drain.name, target: [drain.id], drain }));

/** @param {Context} context @param {string} title the cluster's alias, or else its name */
export function drainsSection(context, title) {
  const drains = openDrains(context).filter(drain => drain.clusters.some(part => part.cluster === title));
  const isCurrent = context.trusted && context.read('v2/drains').fresh;
  return drains.length > 0 && section(t('Drains'), ...drains.map(drain => h('div.card', [
    h('div.head', [h('strong', drain.name), badge(isCurrent ? drainVerdict(drain) : verdict('unknown', t('Unknown')))]),
    h('div', drainProgress(drain)),
    h('div.row', drainActions(drain).map(action => actionButton(context, action))),
  ])));
}
