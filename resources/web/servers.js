// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Markup of servers: a card, the topology, the details.
import { h } from './dom.js';
import { THREAD, address, findingVerdict, isCurrent, isReplica, serverVerdict, worstFirst } from './health.js';
import { durationText, t, timeText } from './i18n.js';
import { ROW_LIMIT, actionButton, badge, facts, link, note, pending, serverLink, showAllButton } from './parts.js';
import { path } from './routes.js';
import { buildTree } from './tree.js';

/** @param {Instance} server */
function roleText(server) {
  if (server.ReplicationGroupName) return server.ReplicationGroupMemberRole === 'PRIMARY' ? t('Group primary') : t('Group member');
  if (server.IsCoMaster) return t('Co-master');
  if (!isReplica(server)) return server.DowntimeReason === 'lost-in-recovery' ? t('Detached') : t('Master');
  return server.Replicas.length ? t('Intermediate master') : t('Replica');
}

/** @param {string} name @param {number} state */
function threadText(name, state) {
  if (state === THREAD.running) return t('%1 running', name);
  return state <= THREAD.stopped ? t('%1 stopped', name) : t('%1 connecting', name);
}

/**
 * The last known values of an unreachable server would look current, so they are left out.
 * @param {Instance} server
 */
function stateTexts(server) {
  if (!isCurrent(server)) return [t('Last seen: %1', timeText(server.LastSeenTimestamp))];
  if (!isReplica(server)) return [];
  const lag = server.ReplicationLagSeconds;
  return [
    t('Lag: %1', lag.Valid ? durationText(lag.Int64 * 1_000) : t('Unknown')),
    server.SQLDelay ? t('Delay: %1', durationText(server.SQLDelay * 1_000)) : '',
    threadText('IO', server.ReplicationIOThreadState),
    threadText('SQL', server.ReplicationSQLThreadState),
  ];
}

/**
 * The API quotes replication errors once more.
 * @param {string} quoted @returns {string}
 */
function errorText(quoted) {
  try {
    return String(JSON.parse(quoted));
  } catch {
    return quoted;
  }
}

/** @param {Instance} server @param {boolean} fresh @param {Finding[]} [findings] */
export function serverCard(server, fresh, findings = []) {
  const own = findings.filter(one => address(one.analysis.AnalyzedInstanceKey) === address(server.Key));
  const [verdict] = [serverVerdict(server, fresh), ...own.map(findingVerdict)].sort(worstFirst);
  const access = server.ReadOnly ? t('read-only') : t('writable');
  const error = isCurrent(server) && (errorText(server.LastSQLError) || errorText(server.LastIOError));
  return h(`div.card.linked.${verdict.level}`, [
    h('div.head', [serverLink(server.Key), badge(verdict)]),
    note([server.InstanceAlias, roleText(server), isCurrent(server) && access, server.Version.replace(/(-MariaDB).*|-log$/, '$1')].filter(Boolean).join(' · ')),
    h('p', stateTexts(server).filter(Boolean).join(' · ')),
    error && h('code', error),
    server.IsDowntimed && note(t('Downtime until %1 (%2): %3', timeText(server.DowntimeEndTimestamp), server.DowntimeOwner, server.DowntimeReason)),
  ]);
}

/** @param {Context} context @param {Instance[]} servers @param {boolean} fresh @param {Finding[]} findings */
export function topology(context, servers, fresh, findings) {
  let room = context.showAll ? Infinity : ROW_LIMIT;
  // A branch with a problem is shown even beyond the limit.
  /** @param {import('./tree.js').Branch[]} branches @returns {Markup} */
  const render = branches => h('ul', branches.flatMap(({ server, children, level }) => (room-- <= 0 && level === 'ok'
    ? [] : h('li', [serverCard(server, fresh, findings), children.length > 0 && render(children)]))));
  return h('div.tree', [render(buildTree(servers)), showAllButton(context, servers.length)]);
}

/** @param {Context} context @param {Key} key */
export function serverDetails(context, key) {
  const target = [key.Hostname, key.Port];
  /** @type {Resource<{server: Server | null}>} */
  const explained = context.read(path('v2/explain/instance', ...target));
  if (!explained.value?.server) return pending(explained);
  const { instance, observation, marks, details } = explained.value.server;
  const channels = details.channels?.map(one => h('p',
    `${one.name} ← ${address(one.master)} · ${threadText('IO', one.ioThreadState)} · ${threadText('SQL', one.sqlThreadState)}`));
  return h('div.card.details', [
    facts([
      [t('Role'), roleText(instance)],
      [t('Status'), stateTexts(instance).filter(Boolean).join(' · ')],
      [t('Master'), isReplica(instance) && serverLink(instance.MasterKey)],
      [t('Channels'), isCurrent(instance) && channels && h('div', channels)],
      [t('Error'), observation.error],
      [t('Version'), instance.Version],
      [t('Data centre'), instance.DataCenter],
      [t('Promotion rule'), instance.PromotionRule],
      [t('Errant transactions'), instance.GtidErrant],
      [t('Tags'), Object.entries(marks.tags).map(([name, value]) => (value ? `${name}=${value}` : name)).join(', ')],
    ]),
    h('div.row', [
      actionButton(context, { kind: instance.IsDowntimed ? 'end-downtime' : 'begin-downtime', subject: address(key), target }),
      link(t('Audit'), path('audit/instance', ...target)),
    ]),
  ]);
}
