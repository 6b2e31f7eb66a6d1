// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of a cluster's problems and of its readiness for failover.
import { h } from './dom.js';
import { address, findingVerdict, outageVerdict, verdict, worstFirst } from './health.js';
import { durationText, phraseText, serviceText, t } from './i18n.js';
import { serverAction } from './operations.js';
import { actionButton, badge, list, note, notice, serverLink } from './parts.js';
import { path } from './routes.js';

/** @param {Level} level */
export const levelText = level => ({ critical: t('Critical'), warning: t('Warning'), unknown: t('Unknown'), info: t('Info'), ok: t('OK') })[level];

/** @param {Reason} reason */
const reasonText = reason => h('div', [h('p', phraseText(reason.whySaid, reason.why)), note(phraseText(reason.remedySaid, reason.remedy))]);

/** @param {Context} context @param {Finding} finding */
function findingCard(context, finding) {
  const { analysis, evidence } = finding;
  const judged = findingVerdict(finding);
  const { gate } = evidence;
  const isDown = judged.level === 'critical' && /^(Dead|Unreachable)/.test(analysis.Analysis);
  const isBlocked = isDown && gate && !['open', 'recovery-in-progress'].includes(gate.gate);
  const reason = gate?.whySaid?.[0].code === 'no-recovery' ? isDown && evidence : gate;
  /** @param {string} kind */
  const button = kind => actionButton(context, serverAction(kind, analysis.AnalyzedInstanceKey, analysis.ClusterDetails));
  return h(`div.card.${judged.level}`, [
    h('div.head', [serverLink(analysis.AnalyzedInstanceKey), badge(judged)]),
    h('p', serviceText(analysis.Description.replace(/^No problem found\. ?/, ''))),
    ...(analysis.StructureAnalysis ?? []).map(code => h('p', phraseText([{ code, args: [] }], code))),
    isBlocked && h('h3', t('Why no failover?')),
    reason && reasonText(reason),
    isDown && gate?.gate !== 'recovery-in-progress' && h('div.row', [
      analysis.IsActionableRecovery && button('recover'),
      analysis.IsMaster && button('force-master-failover'),
    ]),
  ]);
}

/**
 * A dead master gives each replica a problem too. Those are folded, so that the cause and the topology stay in sight.
 * @param {Context} context @param {Finding[]} findings
 */
export function findingList(context, findings) {
  const [worst] = findings.map(findingVerdict).sort(worstFirst);
  const lesser = findings.filter(one => findingVerdict(one).level !== worst.level);
  /** @param {Finding} finding */
  const card = finding => findingCard(context, finding);
  return h('div', [
    list(context, findings.filter(one => findingVerdict(one).level === worst.level), card),
    lesser.length > 0 && h('details.more', [h('summary', t('More problems: %1', lesser.length)), list(context, lesser, card)]),
  ]);
}

/** @param {string[]} servers */
const namesOf = servers => servers.slice(0, 3).join(', ') + (servers.length > 3 ? ', …' : '');

/** @param {Check} check */
const checkCard = check => h(`details.card.${check.severity}`, [
  h('summary', [badge(verdict(check.severity, levelText(check.severity))), ` ${namesOf(check.servers)}: `, serviceText(check.consequence)]),
  note(`${check.rule}: ${check.servers.join(', ')}`),
  h('code', serviceText(check.remedy)),
]);

/** @param {Context} context @param {Readiness} readiness @param {ClusterState} state */
function readinessCard(context, readiness, state) {
  const { ready, master, successor } = readiness;
  const fresh = state.complete && !state.fromStandby;
  const outage = outageVerdict(state.findings, readiness);
  const checks = readiness.briefChecks ? context.read(path('v2/readiness', readiness.cluster)).value?.[0]?.checks : readiness.checks;
  const whenReady = fresh ? verdict('ok', t('Ready for failover')) : verdict('unknown', t('Readiness unknown'));
  const judged = outage ?? (ready ? whenReady : verdict('warning', t('Not ready for failover')));
  return h('div', [
    h(`div.card.${judged.level}`, [
      badge(judged),
      ready && fresh && !outage && successor && h('p', t('%1 would replace %2 in about %3, at worst %4.', address(successor), address(master),
        durationText(readiness.expectedOutageMs), durationText(readiness.worstOutageMs))),
      ...readiness.blockers.map(reasonText),
      readiness.mayLoseWrites && note(t('A failover may lose the last writes.')),
    ]),
    list(context, readiness.warnings, warning => h('p.card.warning', serviceText(warning))),
    list(context, checks ?? [], checkCard),
  ]);
}

/** @param {Context} context @param {ClusterState} state */
export function readinessList(context, state) {
  if (state.readiness.length) return h('div', state.readiness.map(one => readinessCard(context, one, state)));
  return state.isGroup ? note(t('The group elects its own primary.')) : notice('unknown', t('Readiness unknown'));
}
