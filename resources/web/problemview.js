// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of the service's assessment: each problem, with its next step as a button.
import { h } from './dom.js';
import { isLost, stateVerdict, verdict } from './health.js';
import { t, timeText, wordingText } from './i18n.js';
import { advisedAction, serverAction } from './operations.js';
import { actionButton, badge, list, note, serverLink } from './parts.js';

/** @param {Problem} problem */
const problemLines = problem => [h('p', wordingText(problem)), ...problem.consequences.map(one => note(wordingText(one)))];

/**
 * Without next steps, for dialogs.
 * @param {Problem[]} problems
 */
export const problemNotices = problems => problems.map(one => h(`div.notice.${stateVerdict(one.severity).level}`, problemLines(one)));

/** @param {Context} context @param {Cluster} cluster @param {Problem} problem */
function problemCard(context, cluster, problem) {
  const { action, commands, riskyCommand, price } = problem;
  /** @param {AdvisedCommand} command */
  const button = command => actionButton(context, advisedAction(command, problem, cluster), undefined, { title: command.line });
  return h(`div.card.problem.${stateVerdict(problem.severity).level}`, [
    h('div', [...problemLines(problem), action && note(t('Next: %1', wordingText(action)))]),
    commands.length > 0 && h('div.row', commands.map(button)),
    price && h('div.row.otherwise', [riskyCommand && (button(riskyCommand) || h('code', riskyCommand.line)), h('span.muted', wordingText(price))]),
  ]);
}

/** @param {Context} context @param {Cluster} cluster @param {Instance} server */
const downtimeCard = (context, cluster, server) => h('div.card.problem.info', [
  h('p', [serverLink(server.Key), ': ',
    t('The server is in downtime until %1 (%2: %3).', timeText(server.DowntimeEndTimestamp), server.DowntimeOwner, server.DowntimeReason)]),
  actionButton(context, serverAction('end-downtime', server.Key, cluster)),
]);

/**
 * Downtimes are no problems, but they hide some, so they follow.
 * @param {Context} context @param {ClusterState} state
 */
export function problemList(context, { problems, downtimed, cluster }) {
  const listed = [...problems, ...downtimed.filter(server => !isLost(server))];
  return listed.length > 0 && list(context, listed, one => ('code' in one ? problemCard(context, cluster, one) : downtimeCard(context, cluster, one)));
}

/** @param {ClusterState} state */
export const clusterBadge = ({ level, text, complete }) => badge(verdict(level, level === 'unknown' && complete ? t('Not fully checked') : text));
