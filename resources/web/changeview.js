// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of the dialog, in each phase of a change.
import { moveTo } from './change.js';
import { h } from './dom.js';
import { drainPreview } from './drains.js';
import { affectedBy } from './fleet.js';
import { address, clusterTitle } from './health.js';
import { serviceText, t, wordingText } from './i18n.js';
import { jobPreview } from './jobs.js';
import { operationOf } from './operations.js';
import { note, notice, pending } from './parts.js';
import { planNotices, planOutcome, planSteps } from './plans.js';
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
  if (!destination.possible) return note(`${name}: ${serviceText(destination.why)}`);
  const move = moveTo(action, destination);
  return choice(move, `${name} · ${operationOf(move.kind).title}`);
}

/** @param {Afterwards} afterwards */
const afterwardsView = ({ problems, protection }) => h('div.afterwards', [
  h('h3', t('Afterwards')),
  ...problemNotices(problems),
  !problems.length && note([t('Baton expects no new problem.'), protection && wordingText(protection)].filter(Boolean).join(' ')),
]);

/** @param {Change} change @param {Markup} present @returns {Child[]} */
function previewView({ preview, run, phase }, present) {
  if (!preview) return [];
  if ('tasks' in preview) return [...jobPreview(preview), present];
  if ('clusters' in preview) return [...drainPreview(preview), present];
  const steps = planSteps(run?.plan ?? preview, run?.steps ?? []);
  if (phase !== 'ready') return [...phase === 'done' ? planNotices({ ...run?.plan ?? preview, warnings: [] }) : [], steps];
  return [...planOutcome(preview), preview.afterwards && afterwardsView(preview.afterwards), h('details', [h('summary', t('Steps')), steps])];
}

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

/** @param {Change} change */
function resultOf({ phase, message, warning, hasProblems }) {
  if (phase === 'running') return notice('info', t('Running'));
  if (phase !== 'done') return message && notice(phase === 'ready' ? 'warning' : 'critical', serviceText(message));
  const isClean = !warning && !hasProblems;
  return notice(isClean ? 'info' : 'warning', `${isClean ? t('Done') : t('Succeeded with problems')}: ${serviceText(message)} ${serviceText(warning)}`);
}

/**
 * @param {Change} change @param {string} user @param {boolean} mayAct false while the page's data are stale
 * @param {ClusterState[]} [states]
 */
export function changeView(change, user, mayAct, states = []) {
  const { phase, operation, isBusy, nameToType, undo } = change;
  const awaitsConfirmation = phase === 'form' || phase === 'ready';
  return h('form', [
    h('div.title', [h('h2', operation.title, { tabindex: '-1' }), h('span.muted', change.action.subject)]),
    h('div.body', bodyOf(change, user, states)),
    phase === 'ready' && operation.fields && h('div.body', operation.fields.map(field => fieldView(field, user))),
    phase === 'ready' && change.preview?.danger && h('strong', wordingText(change.preview.danger)),
    phase === 'ready' && nameToType && fieldView({ name: 'name', label: t('Type %1 to confirm.', nameToType) }, user),
    h('div', [resultOf(change), awaitsConfirmation && !mayAct && notice('critical', t('The data are stale, so nothing can be changed.'))], { role: 'alert' }),
    h('div.row', [
      h('button', awaitsConfirmation ? t('Cancel') : t('Close'), { type: 'reset' }),
      awaitsConfirmation && h(nameToType ? 'button.primary.danger' : 'button.primary', operation.title, { 'aria-disabled': String(isBusy || !mayAct) }),
      phase === 'unknown' && h('button.primary', t('Repeat the request')),
      phase === 'done' && undo && choice(undo, t('Undo')),
    ]),
  ]);
}
