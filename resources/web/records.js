// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The views of the past: recoveries, failure detections, the audit.
import { h } from './dom.js';
import { address, clusterTitle, recoveryVerdict } from './health.js';
import { serviceText, t, timeText } from './i18n.js';
import { actionButton, badge, filterField, link, list, note, notice, pending, section, serverLink, table } from './parts.js';
import { lossNotices, planWarnings, stateBadge, stepCard } from './plans.js';
import { filterQuery, pageOf, path } from './routes.js';

const PAGE_SIZE = 20; // as the API pages
const AUDIT_PAGE_SIZE = 50;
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

/** @param {Context} context @param {Recovery} recovery @param {Cluster} [cluster] */
function recoveryCard(context, recovery, cluster = recovery.AnalysisEntry.ClusterDetails) {
  /** @type {Dossier | undefined} */
  const dossier = recovery.IsSuccessful ? context.read(path('v2/recovery', recovery.UID)).value : undefined;
  const hooks = dossier?.steps.filter(step => step.hooks && step.state === 'failed') ?? [];
  const judged = recoveryVerdict(recovery, hooks.length > 0, dossier);
  const title = titleOf(recovery, isSwitchover(context, recovery) ? t('Switchover') : undefined);
  const successor = recovery.IsSuccessful && recovery.SuccessorKey?.Hostname ? [' → ', serverLink(recovery.SuccessorKey)] : [];
  return h(`div.card.${judged.level}`, [
    h('div.head', [link(title, path('audit-recovery/uid', recovery.UID)), badge(judged)]),
    h('p', [serverLink(recovery.AnalysisEntry.AnalyzedInstanceKey), ...successor]),
    note(timeText(recovery.RecoveryStartTimestamp)),
    recovery.LostReplicas.length > 0 && h('p', t('Lost replicas: %1', recovery.LostReplicas.map(address).join(', '))),
    h('div', [...recovery.AllErrors ?? [], ...hooks.map(step => step.outcome)].map(error => error && h('code', serviceText(error)))),
    recovery.Acknowledged ? note(t('Handled by %1: %2', recovery.AcknowledgedBy, recovery.AcknowledgedComment))
      : recovery.RecoveryEndTimestamp && actionButton(context, { kind: 'acknowledge', subject: title, target: [recovery.UID], cluster }),
  ]);
}

/** @param {Recovery} detection */
const detectionCard = detection => h('div.card', [
  h('strong', titleOf(detection)),
  h('p', serverLink(detection.AnalysisEntry.AnalyzedInstanceKey)),
  note(timeText(detection.RecoveryStartTimestamp)),
  detection.RelatedRecoveryId > 0 && link(t('Recovery'), path('audit-recovery/id', detection.RelatedRecoveryId)),
]);

/** @param {Context} context @param {(recovery: Recovery) => boolean} isWanted @param {Cluster} [cluster] */
export function unacknowledged(context, isWanted, cluster) {
  /** @type {Resource<Recovery[]>} */
  const recoveries = context.read('audit-recovery?unacknowledged=true');
  const title = t('Unhandled recoveries');
  if (!recoveries.value) return recoveries.error && section(title, pending(recoveries));
  const wanted = recoveries.value.filter(isWanted);
  return wanted.length > 0 && section(title, list(context, wanted.slice(0, UNACKNOWLEDGED_SHOWN), one => recoveryCard(context, one, cluster)),
    wanted.length > UNACKNOWLEDGED_SHOWN && link(t('Older'), 'audit-recovery'));
}

/** @param {string} start @param {number} page @param {boolean} hasMore */
const pager = (start, page, hasMore, query = '') => h('div.row',
  [page > 0 && link(t('Newer'), path(start, page - 1) + query), hasMore && link(t('Older'), path(start, page + 1) + query)]);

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
    h('div', plan ? [...lossNotices(plan), ...planWarnings(plan)] : []),
    steps.length > 0 && section(t('Steps'), list(context, steps, stepCard)),
    section(t('Log'), list(context, log, line => h('div', [note(timeText(line.AuditAt)), h('code', line.Message)]))),
  ];
}

/** @param {AuditEntry} entry */
const auditRow = entry => h('tr.card', [
  h('td.short.muted', timeText(entry.at)),
  h('td.name', entry.what),
  h('td.short', entry.server),
  h('td.text', serviceText(entry.text)),
  h('td.short', entry.by),
  h('td.short', entry.outcome && stateBadge(entry.outcome)),
]);

/** @param {Context} context @returns {Child[]} */
export function auditView(context) {
  const { host, port, s: words } = context.route.args;
  const server = host ? address({ Hostname: host, Port: Number(port) }) : '';
  const start = host ? path('audit/instance', host, port) : 'audit';
  const heading = h('div.title', [h('h1', `${t('Audit')} ${server}`.trim()), filterField(start, t('Filter by operation, server, user or text'))]);
  /** @type {Resource<Audit>} */
  const audit = context.read(`v2/audit?search=${encodeURIComponent(`${server} ${words}`.trim())}`);
  if (!audit.value) return [heading, pending(audit)];
  const page = pageOf(context.route);
  const rest = audit.value.acts.filter(one => !server || [one.server, ...one.others].includes(server)).slice(page * AUDIT_PAGE_SIZE);
  const hasMore = rest.length > AUDIT_PAGE_SIZE;
  const titles = [t('Time'), t('Operation'), t('Host'), t('Details'), t('User'), t('Result')];
  return [
    heading,
    !audit.value.hasMarks && notice('info', t('Set AuditToBackendDB to list downtimes, tags and handled recoveries too.')),
    rest.length ? table('audit', titles, rest.slice(0, AUDIT_PAGE_SIZE).map(auditRow)) : note(t('Nothing found.')),
    !hasMore && !audit.value.isWhole && note(t('Older entries are not shown.')),
    pager(start, page, hasMore, filterQuery(words)),
  ];
}
