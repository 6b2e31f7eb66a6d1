// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of the service's assessment: each problem, with its next step as a button.
import { h } from './dom.js';
import { isLost, stateVerdict, verdict } from './health.js';
import { t, timeText, wordingText } from './i18n.js';
import { advisedAction, serverAction } from './operations.js';
import { actionButton, badge, list, note, section, serverLink } from './parts.js';

/** @param {Problem} problem */
const causeLines = problem => [h('p', wordingText(problem)), ...problem.consequences.map(one => note(wordingText(one)))];
/** @param {Problem} problem */
export const problemLines = problem => [...causeLines(problem), problem.action && h('p.next', t('Next: %1', wordingText(problem.action)))];

/**
 * Without next steps, for dialogs.
 * @param {Problem[]} problems
 */
export const problemNotices = problems => problems.map(one => h(`div.notice.${stateVerdict(one.severity).level}`, causeLines(one)));

/** @param {Context} context @param {Cluster} cluster @param {Problem} problem @param {AdvisedCommand} command */
export const commandButton = (context, cluster, problem, command) => actionButton(context, advisedAction(command, problem, cluster), undefined, { title: command.line });

/** @param {Context} context @param {Cluster} cluster @param {Problem} problem @param {AdvisedCommand[]} commands @returns {Child[]} */
function remedies(context, cluster, problem, commands) {
  const { riskyCommand, price } = problem;
  return [
    commands.length > 0 && h('div.row', commands.map(one => commandButton(context, cluster, problem, one))),
    price && h('div.row.otherwise', [
      riskyCommand && (commandButton(context, cluster, problem, riskyCommand) || h('code', riskyCommand.line)), h('span.muted', wordingText(price)),
    ]),
  ];
}

/**
 * The commands for which the headline has no room.
 * @param {Context} context @param {Cluster} cluster @param {Problem} problem
 */
export function otherRemedies(context, cluster, problem) {
  const rows = remedies(context, cluster, problem, context.mayWrite ? problem.commands.slice(1) : []);
  return rows.some(Boolean) && section(t('Other options'), h('div.card.problem', rows));
}

/** @param {Context} context @param {Cluster} cluster @param {Problem} problem */
const problemCard = (context, cluster, problem) => h(`div.card.problem.${stateVerdict(problem.severity).level}`,
  [h('div', problemLines(problem)), ...remedies(context, cluster, problem, problem.commands)]);

/** @param {Context} context @param {Cluster} cluster @param {Instance} server */
const downtimeCard = (context, cluster, server) => h('div.card.problem.info', [
  h('p', [serverLink(server.Key), ': ',
    t('The server is in downtime until %1 (%2: %3).', timeText(server.DowntimeEndTimestamp), server.DowntimeOwner, server.DowntimeReason)]),
  actionButton(context, serverAction('end-downtime', server.Key, cluster)),
]);

/**
 * Downtimes are no problems, but they hide some, so they follow.
 * @param {Context} context @param {ClusterState} state @param {Problem[]} [shownElsewhere]
 */
export function problemList(context, { problems, downtimed, cluster }, shownElsewhere = []) {
  const listed = [...problems.filter(one => !shownElsewhere.includes(one)), ...downtimed.filter(server => !isLost(server))];
  return listed.length > 0 && list(context, listed, one => ('code' in one ? problemCard(context, cluster, one) : downtimeCard(context, cluster, one)));
}

/** @param {ClusterState} state */
export const clusterBadge = ({ level, text, complete }) => badge(verdict(level, level === 'unknown' && complete ? t('Not fully checked') : text));
