// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of the results of doctor.
import { h } from './dom.js';
import { levelText, verdict, worstFirst } from './health.js';
import { serviceText, t } from './i18n.js';
import { badge, list, note } from './parts.js';

/** @param {Check[]} checks those of one rule, the worst first */
function ruleCard(checks) {
  const [{ rule, severity }] = checks;
  return h(`div.card.${severity}`, [
    h('div.head', [h('strong', rule), badge(verdict(severity, levelText(severity)))]),
    ...checks.flatMap((check, index) => [
      check.consequence !== checks[index - 1]?.consequence && h('p', serviceText(check.consequence, check.consequencePhrase)),
      note(check.servers.join(', ')),
      check.remedy && h('code', serviceText(check.remedy, check.remedyPhrase)),
    ]),
  ]);
}

/**
 * Folded, with one entry for each rule.
 * @param {Context} context @param {Readiness[]} readiness
 */
export function doctorView(context, readiness) {
  const all = readiness.flatMap(one => one.checks);
  const checks = [...new Map(all.map(check => [JSON.stringify(check), check])).values()]
    .sort((a, b) => worstFirst({ level: a.severity }, { level: b.severity }));
  const rules = [...new Set(checks.map(check => check.rule))].map(rule => checks.filter(check => check.rule === rule));
  const levels = rules.map(([{ severity }]) => severity);
  const counts = [...new Set(levels)].map(level => badge(verdict(level, `${levelText(level)} ${levels.filter(one => one === level).length}`)));
  return rules.length > 0 && h('details.doctor', [h('summary', [t('Results of doctor'), ...counts]), list(context, rules, ruleCard)]);
}
