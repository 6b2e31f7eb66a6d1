// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The rolling restarts and scheduled switchovers of a cluster.
import { h } from './dom.js';
import { verdict } from './health.js';
import { parseTime, serviceText, t, timeText } from './i18n.js';
import { actionButton, badge, note, notice, section } from './parts.js';
import { path } from './routes.js';

/** @param {Job} job */
const isOpen = job => ['scheduled', 'running', 'paused'].includes(job.state);

/** @param {Job} job */
export const jobVerdict = ({ state, leftUndone }) => ({
  scheduled: verdict('info', t('scheduled')), running: verdict('info', t('running')), paused: verdict('warning', t('paused')),
  done: leftUndone?.length ? verdict('warning', t('partly done')) : verdict('ok', t('done')),
  aborted: verdict('warning', t('aborted')), dropped: verdict('warning', t('dropped')),
})[state] ?? verdict('unknown', state);

/** @param {Job} job */
const phaseText = ({ phase }) => ({
  draining: t('draining'), drained: t('draining'), restarting: t('restarting'), 'catching-up': t('catching up'), switching: t('running'),
})[phase] ?? t('checking');

/** @param {Job} job */
const stopText = job => (job.stop === 'abort' ? t('Aborts after this task.') : t('Pauses after this task.'));

/** @param {Job['tasks'][0]} task */
const taskText = task => (task.newMaster ? t('Switchover to %1', task.newMaster) : t('Restart %1', task.server));

/** @param {Job} job @returns {Child[]} */
export const jobPreview = job => [
  ...job.tasks.map(task => task.newMaster && notice('warning', t('Writes stop during the switchover to %1.', task.newMaster))),
  ...job.warnings.map(warning => notice('warning', serviceText(warning))),
  job.lacksCandidate && notice('warning', t('While a server restarts, no replica could take over from the master.')),
  h('p.outcome', t('Baton restarts these servers one at a time.')),
  h('ol', job.tasks.map(task => h('li', taskText(task)))),
];

/** @param {Job} job */
const jobTitle = job => (job.kind === 'switchover' ? t('Switchover %1', job.id) : t('Rolling restart %1', job.id));

/** @param {string} kind @param {Job} job @returns {Action} */
const jobAction = (kind, job) => ({ kind, subject: `${job.cluster} · ${jobTitle(job)}`, target: [job.id] });

/** @param {Job} job */
const isUnderWay = job => isOpen(job) && job.state !== 'scheduled';

/** @param {Job} job @returns {Child[]} */
export function jobProgress(job) {
  const current = isUnderWay(job) && job.tasks.find(task => !task.ended);
  return [
    job.state === 'scheduled' && note(timeText(parseTime(job.at))),
    note(job.stop ? stopText(job) : serviceText(job.status)),
    job.state === 'paused' && job.hookOutput && h('code', job.hookOutput),
    h('div', job.leftUndone?.map(text => notice('warning', serviceText(text)))),
    h('ol', job.tasks.map(task => h('li', [
      taskText(task),
      task.ended ? ` · ${t('done')}` : task === current && ` · ${job.state === 'paused' ? t('paused') : phaseText(job)}`,
    ]))),
  ];
}

/** @param {Context} context @param {Job} job */
function jobCard(context, job) {
  /** @param {string} kind */
  const button = kind => actionButton(context, jobAction(kind, job));
  return h('div.card', [
    h('div.head', [h('strong', jobTitle(job)), badge(jobVerdict(job))]),
    ...jobProgress(job),
    h('div.row', [
      isUnderWay(job) && job.kind !== 'switchover' && button(job.state === 'paused' || job.stop ? 'resume-job' : 'pause-job'),
      isOpen(job) && job.stop !== 'abort' && button('abort-job'),
    ]),
  ]);
}

/**
 * The open jobs, and the one that has ended last.
 * @param {Context} context @param {string} cluster
 */
export function jobsSection(context, cluster) {
  /** @type {Job[]} */
  const jobs = context.read(path('v2/jobs', cluster)).value ?? [];
  const lastEnded = jobs.find(job => !isOpen(job));
  return jobs.length > 0
    && section(t('Maintenance jobs'), ...jobs.filter(job => isOpen(job) || job === lastEnded).map(job => jobCard(context, job)));
}
