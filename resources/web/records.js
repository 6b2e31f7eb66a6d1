// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The views of the past: recoveries, failure detections, the audit.
import { h } from './dom.js';
import { address, clusterTitle, recoveryVerdict } from './health.js';
import { serviceText, t, timeText } from './i18n.js';
import { actionButton, badge, link, list, note, notice, pending, section, serverLink } from './parts.js';
import { planNotices, stateBadge, stepCard } from './plans.js';
import { pageOf, path } from './routes.js';

const PAGE_SIZE = 20; // as the API pages
const UNACKNOWLEDGED_SHOWN = 3;

/** @param {Recovery} recovery */
const titleOf = ({ AnalysisEntry: entry }, occasion = entry.Analysis) => `${clusterTitle(entry.ClusterDetails)} · ${occasion}`;

/**
 * The record of a switchover says DeadMaster, as orchestrator's does. Baton acknowledges it as planned when it ends.
 * @param {Context} context @param {Recovery} recovery
 */
function isSwitchover({ read }, recovery) {
  if (recovery.RecoveryEndTimestamp) return recovery.Acknowledged && recovery.AcknowledgedComment === 'planned';
  return Boolean(read(path('v2/recovery', recovery.UID)).value?.plan?.command?.startsWith('graceful-'));
}

/** @param {Context} context @param {Recovery} recovery */
function recoveryCard(context, recovery) {
  const judged = recoveryVerdict(recovery);
  const title = titleOf(recovery, isSwitchover(context, recovery) ? t('Switchover') : undefined);
  const successor = recovery.IsSuccessful && recovery.SuccessorKey?.Hostname ? [' → ', serverLink(recovery.SuccessorKey)] : [];
  return h(`div.card.${judged.level}`, [
    h('div.head', [link(title, path('audit-recovery/uid', recovery.UID)), badge(judged)]),
    h('p', [serverLink(recovery.AnalysisEntry.AnalyzedInstanceKey), ...successor]),
    note(timeText(recovery.RecoveryStartTimestamp)),
    recovery.LostReplicas.length > 0 && h('p', t('Lost replicas: %1', recovery.LostReplicas.map(address).join(', '))),
    h('div', recovery.AllErrors?.map(error => error && h('code', serviceText(error)))),
    recovery.Acknowledged ? note(t('Acknowledged by %1: %2', recovery.AcknowledgedBy, recovery.AcknowledgedComment))
      : recovery.RecoveryEndTimestamp && actionButton(context, { kind: 'acknowledge', subject: title, target: [recovery.UID] }),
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
    h('div', plan ? planNotices(plan) : []),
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
