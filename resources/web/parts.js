// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup that several views use.
import { h } from './dom.js';
import { address } from './health.js';
import { serviceText, t } from './i18n.js';
import { operationOf } from './operations.js';
import { path } from './routes.js';

export const ROW_LIMIT = 100;

/** @param {Verdict} verdict */
export const badge = ({ level, text }) => h(`span.badge.${level}`, text);
/** @param {string} text @param {string} href */
export const link = (text, href) => h('a', text, { href });
/** @param {Key} key */
export const serverLink = (key, text = address(key)) => link(text, path('cluster/instance', key.Hostname, key.Port));
/** @param {string} text */
export const note = text => h('p.muted', text);
/** @param {Level} level @param {string} text */
export const notice = (level, text) => h(`p.notice.${level}`, text);
/** @param {string} title @param {Child[]} children */
export const section = (title, ...children) => h('section', [h('h2', title), ...children], { 'data-scope': title });
/**
 * Stands in for a resource that has no value.
 * @param {Resource<unknown>} resource
 */
export const pending = ({ error }) => (error ? notice('critical', serviceText(error)) : h('p.muted', t('Loading…'), { 'aria-busy': 'true' }));
/**
 * Rows without a value are left out.
 * @param {[string, Child][]} rows
 */
export const facts = rows => h('dl', rows.flatMap(([name, value]) => [value && h('dt', name), value && h('dd', value)]));

/** @param {Context} context @param {number} count */
export const showAllButton = (context, count) => !context.showAll && count > ROW_LIMIT && h('button', t('Show all %1', count), { 'data-show-all': '' });

/** @template T @param {Context} context @param {T[]} items @param {(item: T) => Child} render */
export function list(context, items, render) {
  const shown = context.showAll ? items : items.slice(0, ROW_LIMIT);
  return h('div', [h('ul.list', shown.map(item => h('li', render(item)))), showAllButton(context, items.length)]);
}

/** @param {string} name its class @param {string[]} titles @param {Child[]} rows */
export const table = (name, titles, rows) => h(`table.${name}`, [h('thead', h('tr', titles.map(title => h('th', title)))), h('tbody', rows)]);

/**
 * What is typed here becomes the query `s` of that path.
 * @param {string} start @param {string} label
 */
export const filterField = (start, label) => h('input.filter', [],
  { 'type': 'search', 'data-filter': start, 'placeholder': label, 'aria-label': label, 'autocapitalize': 'off', 'spellcheck': 'false' });

/**
 * Absent for a read-only user, and disabled while the data are stale.
 * @param {Context} context @param {Action} action @param {Record<string, string>} [attributes]
 */
export function actionButton({ mayWrite, mayAct }, action, text = operationOf(action.kind).title, attributes = {}) {
  const tag = operationOf(action.kind).isDangerous ? 'button.danger' : 'button';
  return mayWrite && h(tag, text, { 'data-action': JSON.stringify(action), 'aria-disabled': String(!mayAct), ...attributes });
}
