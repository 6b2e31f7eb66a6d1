// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog of the page's only changes: acknowledging a recovery, downtime, and the control of jobs.
import { ServiceError } from './api.js';
import { h, patch } from './dom.js';
import { t } from './i18n.js';
import { actionTitle, note, notice } from './parts.js';
import { path } from './routes.js';

/**
 * Undefined unless the fields are usable.
 * @param {Action} action @param {Record<string, string>} fields
 */
export function actionPath({ kind, target }, fields) {
  // Browsers resolve "." and ".." in a path, even encoded, which would shift the other values.
  if (Object.values(fields).some(value => /^\.{0,2}$/.test(value.trim()))) return undefined;
  if (kind === 'acknowledge') return `${path('ack-recovery/uid', ...target)}?comment=${encodeURIComponent(fields.comment)}`;
  return kind === 'begin-downtime' ? path(kind, ...target, fields.owner, fields.reason, fields.duration) : path(kind, ...target);
}

/** @param {string} label @param {string} name */
const field = (label, name, value = '') => h('label', [label, h('input', [], { name, value, required: '', maxlength: '128' })]);

/** @param {Action['kind']} kind @param {string} user */
function fieldsOf(kind, user) {
  if (kind === 'acknowledge') return [note(t('If this recovery blocks the next automatic failover, that block ends.')), field(t('Comment'), 'comment')];
  if (kind === 'end-downtime') return [note(t('If this server is down, a failover may start at once.'))];
  if (kind !== 'begin-downtime') return [];
  const durations = [['1h', t('%1 h', 1)], ['4h', t('%1 h', 4)], ['12h', t('%1 h', 12)], ['24h', t('%1 h', 24)], ['10m', t('%1 min', 10)]];
  return [
    note(t('Baton does not fail over a server in downtime.')),
    field(t('Reason'), 'reason'),
    field(t('Owner'), 'owner', user),
    h('label', [t('Duration'), h('select', durations.map(([value, text]) => h('option', text, { value })), { name: 'duration' })]),
  ];
}

/** @param {Action} action @param {string} user @param {(path: string) => Promise<unknown>} post */
export function openDialog(action, user, post) {
  const dialog = document.body.appendChild(document.createElement('dialog'));
  let busy = false;
  const draw = (error = '') => patch(dialog, [h('form', [
    h('h2', actionTitle(action.kind)),
    h('strong', action.subject),
    ...fieldsOf(action.kind, user),
    h('div', error && notice('critical', error), { role: 'alert' }),
    h('div.row', [h('button', t('Cancel'), { type: 'reset', 'aria-disabled': String(busy) }),
      h('button.primary', actionTitle(action.kind), { 'aria-disabled': String(busy) })]),
  ])]);
  dialog.addEventListener('submit', async event => {
    event.preventDefault();
    if (busy) return;
    const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
    const target = actionPath(action, Object.fromEntries([...form].map(([name, value]) => [name, String(value)])));
    if (!target) return draw(t('Fill in every field with words.'));
    busy = true;
    draw();
    try {
      await post(target);
      dialog.close();
    } catch (error) {
      busy = false;
      draw(error instanceof ServiceError ? error.message : t('No response from Baton. The change may have been made: check before you retry.'));
    }
  });
  for (const type of ['reset', 'cancel']) dialog.addEventListener(type, event => (busy ? event.preventDefault() : dialog.close()));
  dialog.addEventListener('close', () => dialog.remove());
  dialog.setAttribute('aria-label', actionTitle(action.kind));
  draw();
  dialog.showModal();
}
