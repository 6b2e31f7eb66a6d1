// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of a plan and its steps: as a preview, while it runs, and in the record.
import { h } from './dom.js';
import { address, lossText, verdict } from './health.js';
import { durationText, serviceText, stepText, t, wordingText } from './i18n.js';
import { badge, note, notice } from './parts.js';
import { problemNotices } from './problemview.js';

/** @param {string} state of a step or a plan */
export function stateBadge(state) {
  /** @type {Record<string, Verdict>} */
  const states = {
    planned: verdict('unknown', t('Planned')),
    open: verdict('warning', t('Running')),
    started: verdict('warning', t('Running')),
    done: verdict('info', t('Done')),
    'partly done': verdict('warning', t('Succeeded with problems')),
    failed: verdict('critical', t('Failed')),
    undone: verdict('warning', t('Rolled back')),
    skipped: verdict('unknown', t('Skipped')),
  };
  return badge(states[state] ?? verdict('unknown', state));
}

/** @param {Key | PlanKey | null} key */
function nameOf(key) {
  if (!key) return '';
  return 'host' in key ? `${key.host}:${key.port}` : address(key);
}

/** @param {Step} step */
const stepTitle = step => stepText(step.kind, nameOf(step.target), nameOf(step.other));

/** @param {Step} step */
export function stepCard(step) {
  // A failover tries to make the dead master read-only, and expects that to fail.
  const isExpected = step.kind === 'fence' && step.state === 'failed';
  return h('div.card.step', [
    h('div.head', [h('strong', stepTitle(step)),
      isExpected ? badge(verdict('unknown', t('Not possible'))) : step.state && stateBadge(step.state)]),
    h('p', serviceText(step.why, step.whyPhrase)),
    note([step.hooks, serviceText(step.outcome ?? ''), step.tookUs && durationText(step.tookUs / 1_000)].filter(Boolean).join(' · ')),
  ]);
}

/** @param {Plan} plan @returns {Child[]} */
export const lossNotices = plan => [
  plan.knownLoss > 0 && notice('critical', lossText(plan)),
  plan.unknownLoss && notice('warning', t('Data loss cannot be ruled out: %1', serviceText(plan.unknownLoss, plan.unknownLossPhrase))),
];

/** @param {Plan} plan @returns {Child[]} */
export const planWarnings = plan => plan.warnings
  .map((warning, index) => notice('warning', t('Warning: %1', serviceText(warning, plan.warningsPhrase?.[index]))));

/**
 * What the plan costs, the worst first, and then what it does.
 * @param {Plan} plan @returns {Child[]}
 */
export function planOutcome(plan) {
  const steps = plan.stages.flatMap(stage => stage.steps);
  const final = plan.stages.find(stage => stage.pointOfNoReturn)?.steps[0];
  const outageMs = (plan.outageMicroseconds ?? 0) / 1_000;
  const { afterwards } = plan;
  const assurance = [afterwards?.allClear, afterwards?.protection].flatMap(one => (one ? wordingText(one) : [])).join(' ');
  return [
    Boolean(afterwards?.problems.length) && h('h3', t('Afterwards')),
    ...afterwards ? problemNotices(afterwards.problems) : lossNotices(plan),
    ...planWarnings(plan),
    h('p.outcome', serviceText(plan.summary, plan.summaryPhrase)),
    outageMs > 0 && h('p', t('Writes stop for about %1.', durationText(outageMs))),
    assurance && h('p.afterwards', t('Afterwards: %1', assurance)),
    final && h('p.final', t('The point of no return is step %1 of %2: %3.', steps.indexOf(final) + 1, steps.length, stepTitle(final))),
  ];
}

/** @param {Step} one @param {Step} other */
const isSame = (one, other) => one.id === other.id && one.kind === other.kind && nameOf(one.target) === nameOf(other.target);

/**
 * The planned steps, each as it was last reported. A plan that was made again on the way lacks the steps before that.
 * @param {Plan} plan @param {Step[]} reported
 */
export function planSteps({ stages }, reported) {
  const planned = stages.flatMap(stage => stage.steps);
  return h('div.steps', [
    ...reported.filter(one => !planned.some(step => isSame(step, one))).map(stepCard),
    ...stages.flatMap(stage => [
      stage.pointOfNoReturn && h('p.no-return', t('Point of no return: from here on, nothing is rolled back.')),
      ...stage.steps.map(step => stepCard(reported.find(one => isSame(step, one)) ?? step)),
    ]),
  ]);
}
