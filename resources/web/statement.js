// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of the service's statement about a cluster, and of the results of doctor. The page adds no judgement of its own.
import { h } from './dom.js';
import { levelText, verdict, worstFirst } from './health.js';
import { serviceText, t, wordingText } from './i18n.js';
import { badge, list, note } from './parts.js';
import { path } from './routes.js';

/**
 * Its blockers and warnings are among the cluster's problems.
 * @param {Statement} statement
 */
const headline = ({ lines }) => lines.filter(line => ['protection', 'outcome'].includes(line.kind)).map(line => serviceText(line.text)).join(' ');

/** @param {ClusterState} state */
const noStatement = ({ isGroup }) => (isGroup ? t('The group elects its own primary.') : t('Readiness unknown'));

/** @param {ClusterState} state @returns {Child[]} */
export function statementSummary(state) {
  if (!state.readiness.length) return [note(noStatement(state))];
  return state.readiness.map(({ statement }) => h('p.summary', statement.summary.map(serviceText).join(' '), { title: headline(statement) }));
}

/**
 * The headline of a failed cluster must not be its protection.
 * @param {ClusterState} cluster @param {Statement} statement
 */
const failureText = ({ state, problems }, { lines }) => state === 'failed' && lines.some(line => line.kind === 'protection') && wordingText(problems[0]);

/** @param {ClusterState} state */
export const statementView = state => h('div', state.readiness.length
  ? state.readiness.map(({ statement }) => h(`div.statement.${state.level}`, h('p', failureText(state, statement) || headline(statement))))
  : h('div.statement.unknown', h('p', noStatement(state))));

/** @param {Check[]} checks those of one rule, the worst first */
function ruleCard(checks) {
  const [{ rule, severity }] = checks;
  return h(`div.card.${severity}`, [
    h('div.head', [h('strong', rule), badge(verdict(severity, levelText(severity)))]),
    ...checks.flatMap((check, index) => [
      check.consequence !== checks[index - 1]?.consequence && h('p', serviceText(check.consequence)),
      note(check.servers.join(', ')),
      check.remedy && h('code', serviceText(check.remedy)),
    ]),
  ]);
}

/**
 * Folded, with one entry for each rule.
 * @param {Context} context @param {ClusterState} state
 */
export function doctorView(context, state) {
  /** @type {Check[]} */
  const all = state.readiness.flatMap(one => context.read(path('v2/readiness', one.cluster)).value?.[0]?.checks ?? []);
  const checks = [...new Map(all.map(check => [JSON.stringify(check), check])).values()]
    .sort((a, b) => worstFirst({ level: a.severity }, { level: b.severity }));
  const rules = [...new Set(checks.map(check => check.rule))].map(rule => checks.filter(check => check.rule === rule));
  const levels = rules.map(([{ severity }]) => severity);
  const counts = [...new Set(levels)].map(level => badge(verdict(level, `${levelText(level)} ${levels.filter(one => one === level).length}`)));
  return rules.length > 0 && h('details.doctor', [h('summary', [t('Results of doctor'), ...counts]), list(context, rules, ruleCard)]);
}
