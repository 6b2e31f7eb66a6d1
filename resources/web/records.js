// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The views of the past: recoveries, failure detections, the audit.
import { h } from './dom.js';
import { address, clusterTitle, recoveryVerdict, verdict } from './health.js';
import { durationText, serviceText, stepText, t, timeText } from './i18n.js';
import { actionButton, badge, link, list, note, notice, pending, section, serverLink } from './parts.js';
import { pageOf, path } from './routes.js';

const PAGE_SIZE = 20; // as the API pages
const UNACKNOWLEDGED_SHOWN = 3;

/** @param {Recovery} recovery */
const titleOf = ({ AnalysisEntry: entry }) => `${clusterTitle(entry.ClusterDetails)} · ${entry.Analysis}`;

/** @param {Context} context @param {Recovery} recovery */
function recoveryCard(context, recovery) {
  const judged = recoveryVerdict(recovery);
  const successor = recovery.IsSuccessful && recovery.SuccessorKey?.Hostname ? [' → ', serverLink(recovery.SuccessorKey)] : [];
  return h(`div.card.${judged.level}`, [
    h('div.head', [link(titleOf(recovery), path('audit-recovery/uid', recovery.UID)), badge(judged)]),
    h('p', [serverLink(recovery.AnalysisEntry.AnalyzedInstanceKey), ...successor]),
    note(timeText(recovery.RecoveryStartTimestamp)),
    recovery.LostReplicas.length > 0 && h('p', t('Lost replicas: %1', recovery.LostReplicas.map(address).join(', '))),
    h('div', recovery.AllErrors?.map(error => error && h('code', serviceText(error)))),
    recovery.Acknowledged ? note(t('Acknowledged by %1: %2', recovery.AcknowledgedBy, recovery.AcknowledgedComment))
      : recovery.RecoveryEndTimestamp && actionButton(context, { kind: 'acknowledge', subject: titleOf(recovery), target: [recovery.UID] }),
  ]);
}

/** @param {Recovery} detection */
const detectionCard = detection => h('div.card', [
  h('strong', titleOf(detection)),
  h('p', serverLink(detection.AnalysisEntry.AnalyzedInstanceKey)),
  note(timeText(detection.RecoveryStartTimestamp)),
  detection.RelatedRecoveryId > 0 && link(t('Recovery'), path('audit-recovery/id', detection.RelatedRecoveryId)),
]);

/** @param {Context} context @param {(recovery: Recovery) => boolean} isWanted */
export function unacknowledged(context, isWanted) {
  /** @type {Resource<Recovery[]>} */
  const recoveries = context.read('audit-recovery?unacknowledged=true');
  const title = t('Unacknowledged recoveries');
  if (!recoveries.value) return recoveries.error && section(title, pending(recoveries));
  const wanted = recoveries.value.filter(isWanted);
  return wanted.length > 0 && section(title, list(context, wanted.slice(0, UNACKNOWLEDGED_SHOWN), one => recoveryCard(context, one)),
    wanted.length > UNACKNOWLEDGED_SHOWN && link(t('Older'), 'audit-recovery'));
}

/** @param {string} start @param {number} page @param {boolean} hasMore */
const pager = (start, page, hasMore) => h('div.row', [page > 0 && link(t('Newer'), path(start, page - 1)), hasMore && link(t('Older'), path(start, page + 1))]);

/** @param {Context} context @param {string} endpoint also the page's path @param {(row: Recovery) => Child} render @returns {Child[]} */
function pagedRecords(context, endpoint, render) {
  const { args } = context.route;
  const filter = ['id', 'alias', 'cluster'].find(name => args[name]);
  const start = filter ? path(endpoint, filter, args[filter]) : endpoint;
  const page = pageOf(context.route);
  /** @type {Resource<Recovery[]>} */
  const rows = context.read(page ? path(start, page) : start);
  if (!rows.value) return [pending(rows)];
  return [note(args.alias ?? args.cluster), rows.value.length ? list(context, rows.value, render) : note(t('Nothing found.')),
    pager(start, page, rows.value.length >= PAGE_SIZE)];
}

/** @param {Context} context */
export const recoveriesView = context => [h('h1', t('Recoveries')), ...pagedRecords(context, 'audit-recovery', one => recoveryCard(context, one)),
  h('div.row', link(t('Failure detections'), 'audit-failure-detection'))];

/** @param {Context} context */
export const detectionsView = context => [h('h1', t('Failure detections')), ...pagedRecords(context, 'audit-failure-detection', detectionCard)];

/** @param {string} state of a step or a plan */
function stateBadge(state) {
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

/** @param {Step} step */
const stepCard = step => h('div.card.step', [
  h('div.head', [h('strong', stepText(step.kind, step.target ? address(step.target) : '', step.other ? address(step.other) : '')), stateBadge(step.state)]),
  h('p', serviceText(step.why)),
  note([step.hooks, serviceText(step.outcome), step.tookUs && durationText(step.tookUs / 1_000)].filter(Boolean).join(' · ')),
]);

/** @param {Context} context @returns {Child[]} */
export function recoveryView(context) {
  const heading = h('h1', t('Recovery'));
  let { uid } = context.route.args;
  if (!uid) {
    /** @type {Resource<Recovery[]>} */
    const found = context.read(path('audit-recovery/id', context.route.args.id));
    if (!found.value?.length) return [heading, found.value ? note(t('Nothing found.')) : pending(found)];
    uid = found.value[0].UID;
  }
  /** @type {Resource<Dossier>} */
  const dossier = context.read(path('v2/recovery', uid));
  if (!dossier.value) return [heading, pending(dossier)];
  const { recovery, plan, steps, audit } = dossier.value;
  const log = [...audit].sort((a, b) => a.Id - b.Id);
  return [
    heading,
    recoveryCard(context, recovery),
    plan && plan.knownLoss > 0 && notice('critical', t('Transactions missing on the candidate: %1', plan.knownLoss)),
    plan?.unknownLoss && notice('warning', t('Data loss cannot be ruled out: %1', serviceText(plan.unknownLoss))),
    list(context, plan?.warnings ?? [], warning => notice('warning', serviceText(warning))),
    steps.length > 0 && section(t('Steps'), list(context, steps, stepCard)),
    section(t('Log'), list(context, log, line => h('div', [note(timeText(line.AuditAt)), h('code', line.Message)]))),
  ];
}

/** @param {AuditEntry} entry */
const auditCard = entry => h('div.card', [
  h('div.head', [h('strong', `${entry.what} ${entry.server}`), entry.outcome && stateBadge(entry.outcome)]),
  h('p', serviceText(entry.text)),
  note([timeText(entry.at), entry.by].filter(Boolean).join(' · ')),
]);

/** @param {Context} context @returns {Child[]} */
export function auditView(context) {
  const { host, port } = context.route.args;
  const server = host ? address({ Hostname: host, Port: Number(port) }) : '';
  const heading = h('h1', `${t('Audit')} ${server}`.trim());
  /** @type {Resource<Audit>} */
  const audit = context.read(`v2/audit?search=${encodeURIComponent(server)}`);
  if (!audit.value) return [heading, pending(audit)];
  const page = pageOf(context.route);
  const rest = audit.value.acts.filter(one => !server || [one.server, ...one.others].includes(server)).slice(page * PAGE_SIZE);
  const hasMore = rest.length > PAGE_SIZE;
  return [
    heading,
    !audit.value.hasMarks && notice('info', t('Set AuditToBackendDB to list downtimes, tags and acknowledgements too.')),
    rest.length ? list(context, rest.slice(0, PAGE_SIZE), auditCard) : note(t('Nothing found.')),
    !hasMore && !audit.value.isWhole && note(t('Older entries are not shown.')),
    pager(host ? path('audit/instance', host, port) : 'audit', page, hasMore),
  ];
}
