// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of the dialog, in each phase of a change.
import { moveTo, namePrompt } from './change.js';
import { h } from './dom.js';
import { drainActions, drainPreview, drainProgress, drainVerdict, undrainPreview } from './drains.js';
import { affectedBy, pricesOf } from './fleet.js';
import { address, clusterTitle, successVerdict, verdict } from './health.js';
import { serviceText, t, wordingText } from './i18n.js';
import { jobPreview, jobProgress, jobVerdict } from './jobs.js';
import { operationOf } from './operations.js';
import { note, notice, pending } from './parts.js';
import { lossNotices, planOutcome, planSteps } from './plans.js';
import { problemNotices } from './problemview.js';

/** @typedef {import('./change.js').Change} Change */

/** @param {Action} action @param {string} text */
function choice(action, text) {
  return h(operationOf(action.kind).isDangerous ? 'button.danger' : 'button', text, { type: 'button', 'data-action': JSON.stringify(action) });
}

/** @param {Field} field @param {string} user */
function fieldView({ name, label, options, value }, user) {
  if (options) return h('label', [label, h('select', options.map(([option, text]) => h('option', text, { value: option })), { name })]);
  const initial = name === 'owner' ? user : value ?? '';
  return h('label', [label, h('input', [], { name, value: initial, required: '', maxlength: '128', autocomplete: 'off', autocapitalize: 'off' })]);
}

/** @param {Action} action @param {Destination} destination */
function destinationView(action, destination) {
  const name = address(destination.key);
  if (!destination.possible) return note(`${name}: ${serviceText(destination.why, destination.whyPhrase)}`);
  const move = moveTo(action, destination);
  return choice(move, `${name} · ${operationOf(move.kind).title}`);
}

/** @param {Change} change @param {Markup} present @returns {Child[]} */
function previewView({ preview, run, work, phase, operation }, present) {
  if (work) return 'tasks' in work ? jobProgress(work) : drainProgress(work);
  if (!preview) return [];
  if ('tasks' in preview) return [...jobPreview(preview), present];
  if ('clusters' in preview) return operation.preview === 'undrain' ? undrainPreview(preview) : drainPreview(preview);
  const steps = planSteps(run?.plan ?? preview, run?.steps ?? []);
  if (phase !== 'ready') return [...phase === 'done' ? lossNotices(run?.plan ?? preview) : [], steps];
  return [...planOutcome(preview), h('details', [h('summary', t('Steps')), steps])];
}

/** @param {Plan | Job | Drain} preview */
const dangerView = preview => preview.danger
  && h(`div.headline.${'afterwards' in preview && preview.afterwards?.allClear ? 'warning' : 'critical'}`, h('div', h('p', wordingText(preview.danger))));

/** @param {Change} change @param {string} user @returns {Child[]} */
const termsOf = ({ operation, unprotected, nameToType }, user) => [
  h('div.fields', operation.fields?.map(field => fieldView(field, user))),
  unprotected.length > 0 && h('label.consent', [h('input', [], { type: 'checkbox', name: 'unprotected' }),
    t('Accept that %1 loses its protection or its last candidate.', unprotected.join(', '))]),
  nameToType && fieldView({ name: 'name', label: t('Type %1 to confirm.', nameToType) }, user),
];

/** @param {Change} change @param {string} user @param {ClusterState[]} states @returns {Child[]} */
function bodyOf(change, user, states) {
  const { action, operation, destinations } = change;
  const present = h('div', affectedBy(action, states).filter(state => state.problems.length)
    .flatMap(state => [h('h3', t('%1 before this change', clusterTitle(state.cluster))), ...problemNotices(state.problems)]));
  switch (change.phase) {
    case 'loading': return [pending({ fresh: false })];
    case 'menu': return [h('div.choices', action.kinds?.map(kind => choice({ ...action, kind, kinds: undefined }, operationOf(kind).title)))];
    case 'destinations': return [h('div.choices', [...destinations].sort((a, b) => Number(b.possible) - Number(a.possible))
      .map(one => destinationView(action, one))), !destinations.length && note(t('Nothing found.'))];
    case 'form': return [h('p.outcome', operation.note), ...(operation.fields ?? []).map(field => fieldView(field, user)), present];
    default: return previewView(change, present);
  }
}

/** @param {Change} change @param {boolean} isCurrent @returns {Verdict | undefined} */
function statusOf({ phase, work, isWorkCurrent, run, preview, warning, hasProblems }, isCurrent) {
  if (work && !(isCurrent && isWorkCurrent)) return verdict('unknown', t('Unknown'));
  if (work) return 'tasks' in work ? jobVerdict(work) : drainVerdict(work);
  if (phase === 'running') return verdict('info', t('Running'));
  return phase === 'done' ? successVerdict(run?.plan ?? /** @type {Plan} */ (preview), hasProblems || Boolean(warning), t('Done')) : undefined;
}

/** @param {Change} change @param {boolean} isCurrent */
function resultOf(change, isCurrent) {
  const { phase, message, warning } = change;
  const status = statusOf(change, isCurrent);
  if (!status) return message && notice(phase === 'ready' ? 'warning' : 'critical', serviceText(message));
  return h(`div.headline.result.${status.level}`, h('div', [h('p', status.text), note(serviceText(message)), note(serviceText(warning))]));
}

/**
 * @param {Change} change @param {string} user @param {boolean} mayAct false while the page's data are stale
 * @param {ClusterState[]} [states]
 */
export function changeView(change, user, mayAct, states = []) {
  const { phase, operation, isBusy, nameToType, undo, preview, work } = change;
  const awaitsConfirmation = phase === 'form' || phase === 'ready';
  const prices = phase === 'form' ? pricesOf(change.action, states) : [];
  return h('form', [
    h('div.title', [h('h2', operation.title, { tabindex: '-1' }), h('span.muted', change.action.subject)]),
    phase === 'ready' && preview && dangerView(preview),
    phase === 'form' && h('div', prices.length > 0 && h('div.headline.critical', h('div', prices.map(one => h('p', `${one.name}: ${wordingText(one.price)}`))))),
    h('div.body', bodyOf(change, user, states)),
    phase === 'form' && h('div', prices.length > 0 && fieldView({ name: 'name', label: namePrompt(prices) }, user)),
    phase === 'ready' && h('div', termsOf(change, user)),
    h('div', [resultOf(change, mayAct), awaitsConfirmation && !mayAct && notice('critical', t('The data are stale, so nothing can be changed.'))], { role: 'alert' }),
    h('div.row', [
      h('button', awaitsConfirmation ? t('Cancel') : t('Close'), { type: 'reset' }),
      awaitsConfirmation && h(nameToType || prices.length ? 'button.primary.danger' : 'button.primary', operation.title, { 'aria-disabled': String(isBusy || !mayAct) }),
      phase === 'unknown' && h('button.primary', t('Repeat the request')),
      phase === 'done' && undo && choice(undo, t('Undo')),
      ...work && 'clusters' in work && work.state === 'blocked' ? drainActions(work).map(one => choice(one, operationOf(one.kind).title)) : [],
    ]),
  ]);
}
