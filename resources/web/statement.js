// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of the service's statement about a cluster, and of the results of doctor. The page adds no judgement of its own.
import { h } from './dom.js';
import { levelText, verdict, worstFirst } from './health.js';
import { phraseText, serviceText, t } from './i18n.js';
import { remedyOf } from './operations.js';
import { actionButton, badge, list, note } from './parts.js';
import { isSwitch } from './problems.js';
import { path } from './routes.js';

/** @param {StatementLine} line */
export function lineText({ kind, text, said }) {
  if (kind === 'blocker') return t('Blocker: %1', phraseText(said, text));
  return kind === 'warning' ? t('Warning: %1', serviceText(text)) : serviceText(text);
}

/**
 * Good news needs current data from the leader.
 * @param {ClusterState} state @param {Statement} statement
 */
const toneOf = ({ complete, fromStandby }, { level }) => (['ok', 'info'].includes(level) && (!complete || fromStandby) ? 'unknown' : level);

/** @param {ClusterState} state */
const noStatement = ({ isGroup }) => (isGroup ? t('The group elects its own primary.') : t('Readiness unknown'));

/** @param {ClusterState} state @returns {Child[]} */
export function statementSummary(state) {
  if (!state.readiness.length) return [note(noStatement(state))];
  return state.readiness.map(({ statement }) => h(`p.summary.${toneOf(state, statement)}`, statement.summary.map(serviceText).join(' '),
    { title: statement.lines.map(lineText).join('\n') }));
}

/** @param {Context} context @param {Cluster} cluster @param {Readiness} readiness @param {StatementLine} line */
function remedyView(context, cluster, { blockers, master }, line) {
  const blocker = blockers.find(one => one.why === line.text);
  if (!blocker?.remedy || isSwitch(blocker)) return false;
  const action = remedyOf(blocker, master, cluster);
  return (action && actionButton(context, action)) || h('span.muted', phraseText(blocker.remedySaid, blocker.remedy));
}

/** @param {ClusterState} state @param {Context} [context] without one, there are no remedies */
export function statementView(state, context) {
  if (!state.readiness.length) return h('div', h('div.statement.unknown', h('p', noStatement(state))));
  return h('div', state.readiness.map(readiness => {
    const { statement } = readiness;
    const headline = statement.lines.filter(line => ['protection', 'outcome'].includes(line.kind));
    return h(`div.statement.${toneOf(state, statement)}`, [
      h('p', headline.map(lineText).join(' ')),
      ...statement.lines.filter(line => !headline.includes(line))
        .map(line => h('p', [lineText(line), ' ', context && remedyView(context, state.cluster, readiness, line)])),
    ]);
  }));
}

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
