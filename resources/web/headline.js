// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The top of a cluster's view: its worst problem with one button, and the service's four figures.
import { h } from './dom.js';
import { stateVerdict } from './health.js';
import { serviceText, t, wordingText } from './i18n.js';
import { clusterAction, keyOf } from './operations.js';
import { actionButton, note } from './parts.js';
import { commandButton, problemLines } from './problemview.js';
import { path } from './routes.js';

/**
 * A command that can lose rows is never this button.
 * @param {Context} context @param {Cluster} cluster @param {Problem} problem
 */
function nextStep(context, cluster, problem) {
  if (problem.commands.length) return commandButton(context, cluster, problem, problem.commands[0]);
  const key = problem.servers.length > 0 && !context.route.args.host && keyOf(problem.servers[0]);
  return key && h('a.button', t('Show the server'), { href: path('cluster/instance', key.Hostname, key.Port) });
}

/**
 * What the headline shows; the last one has the next step. A dead master's problem has none: that is in the one that says why Baton does not act.
 * Stale problems are only listed.
 * @param {ClusterState} [state]
 */
export function leadingProblems(state) {
  const problems = state?.isFresh ? state.problems : [];
  return [...new Set([problems[0], problems[state?.advice ?? 0]])].filter(Boolean);
}

/** @param {Context} context @param {ClusterState | undefined} state @param {Readiness[]} readiness */
export function headline(context, state, readiness) {
  const problems = leadingProblems(state);
  const last = problems.at(-1);
  if (state && last) return h(`div.headline.${state.level}`, [h('div', problems.flatMap(problemLines)), nextStep(context, state.cluster, last)]);
  if (state?.level !== 'ok') return h('div.headline.unknown', h('div', h('p', t('The state of this cluster is not known now.'))));
  const outcomes = readiness.flatMap(one => one.statement?.lines ?? []).filter(line => line.kind === 'outcome');
  return h('div.headline.ok', [
    h('div', [h('p', t('No problems.')), ...outcomes.map(line => note(serviceText(line.text, line.textPhrase)))]),
    actionButton(context, clusterAction('graceful-master-takeover-auto', state.cluster)),
  ]);
}

/** @returns {[keyof Figures, string][]} */
export const figureTitles = () => [['writes', t('Writes')], ['protection', t('Protection')], ['lag', t('Lag')], ['nextMaster', t('Next master')]];

/** @param {ClusterState | undefined} state @param {keyof Figures} name */
export function figureView(state, name) {
  const figure = state?.complete && state.figures?.[name];
  return figure ? h(`span.figure.${stateVerdict(figure.state).level}`, wordingText(figure)) : h('span.figure.unknown', t('Unknown'));
}

/** @param {ClusterState} [state] */
export const figuresView = state => h('dl.figures', figureTitles().map(([name, title]) => h('div', [h('dt', title), h('dd', figureView(state, name))])));
