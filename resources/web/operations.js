// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// What the page can ask the service to do. Whether an operation is possible is for the service to say.
import { THREAD, address, clusterTitle, hasSqlError, isLost, isReplica } from './health.js';
import { t } from './i18n.js';
import { path } from './routes.js';

/** @param {Action} action */
const withDestination = ({ kind, target, onto }) => path(kind, ...target) + (onto ? query({ below: onto }) : '');

/** @param {Record<string, string>} values */
const query = values => `?${Object.entries(values).map(([name, value]) => `${name}=${encodeURIComponent(value)}`).join('&')}`;
/** @returns {Field} */
const reason = () => ({ name: 'reason', label: t('Reason') });
/** @returns {Field} */
const owner = () => ({ name: 'owner', label: t('Owner') });
/** @param {[string, string][]} more @returns {Field} */
const duration = (...more) => ({
  name: 'duration',
  label: t('Duration'),
  options: [
    ['1h', t('%1 h', 1)], ['4h', t('%1 h', 4)], ['12h', t('%1 h', 12)], ['24h', t('%1 h', 24)], ['3d', t('%1 days', 3)], ['7d', t('%1 days', 7)],
    ['30d', t('%1 days', 30)], ['365d', t('%1 days', 365)], ['10m', t('%1 min', 10)], ...more,
  ],
});
const endsBlocker = () => t('This blocker ends. A master that is down is then replaced only if its cluster has no other blocker.');
/** @param {string} endpoint @returns {Operation['path']} */
const toThisServer = endpoint => ({ cluster, target }) => path(endpoint, cluster?.ClusterName ?? '', ...target);

/** @param {string} scope @returns {Operation} */
const acknowledging = scope => ({
  title: t('Mark as handled'),
  lifts: 'ack-cluster-recoveries',
  note: t('If this recovery blocks the next automatic failover, that block ends.'),
  fields: [{ name: 'comment', label: t('Comment') }],
  path: ({ target }, values) => path(`ack-recovery/${scope}`, ...target) + query(values),
});

/** @param {string} endpoint @param {(drain: Drain) => Record<string, string>} terms @returns {Operation['path']} */
const ofDrain = (endpoint, terms) => ({ drain }) => (drain ? endpoint + query({ [drain.kind]: drain.name, ...terms(drain) }) : endpoint);

/**
 * By kind, which is also the endpoint unless there is a `path`.
 * @type {Record<string, () => Operation>}
 */
const OPERATIONS = {
  'menu': () => ({ title: t('Operations') }),
  'move': () => ({ title: t('Move below another server'), destinations: '' }),
  'move-replicas': () => ({ title: t('Move its replicas'), destinations: '?replicas=1' }),
  'relocate': () => ({ title: t('Relocate'), preview: 'plan' }),
  'relocate-replicas': () => ({ title: t('Move its replicas'), preview: 'plan' }),
  'take-master': () => ({ title: t('Swap with its master'), preview: 'plan' }),
  'make-co-master': () => ({ title: t('Make co-master'), preview: 'plan' }),
  'graceful-master-takeover-auto': () => ({ title: t('Switchover'), preview: 'plan' }),
  'switchover-to': () => ({ title: t('Switchover to this server'), preview: 'plan', path: toThisServer('graceful-master-takeover-auto') }),
  'recover': () => ({ title: t('Recover'), preview: 'plan' }),
  'failover': () => ({ title: t('Fail over'), preview: 'plan', path: ({ target }) => `${path('recover', ...target)}?accept-loss=0` }),
  'failover-with-loss': () => ({
    title: t('Fail over and accept the loss'), preview: 'plan', isDangerous: true, path: ({ target }) => path('recover', ...target),
  }),
  'force-master-failover': () => ({ title: t('Force failover'), preview: 'plan', isDangerous: true }),
  'force-master-takeover': () => ({
    title: t('Force failover to this server'), preview: 'plan', isDangerous: true, path: toThisServer('force-master-takeover'),
  }),
  'rejoin': () => ({ title: t('Rejoin'), preview: 'plan', path: withDestination }),
  'rebuild': () => ({ title: t('Rebuild'), preview: 'plan', isDangerous: true, path: withDestination }),
  'reattach-replica-master-host': () => ({ title: t('Reattach'), preview: 'plan' }),
  'reset-replica': () => ({ title: t('Reset replication'), preview: 'plan', isDangerous: true }),
  'undo': () => ({ title: t('Undo the last move'), preview: 'plan' }),
  'start-replica': () => ({ title: t('Start replication'), preview: 'plan', opposite: 'stop-replica' }),
  'stop-replica': () => ({ title: t('Stop replication'), preview: 'plan', opposite: 'start-replica' }),
  'skip-query': () => ({ title: t('Skip the transaction'), preview: 'plan', isDangerous: true }),
  'set-read-only': () => ({ title: t('Make read-only'), preview: 'plan', opposite: 'set-writeable' }),
  'set-writeable': () => ({ title: t('Make writable'), preview: 'plan', isDangerous: true, opposite: 'set-read-only' }),
  'rolling-restart': () => ({ title: t('Rolling restart'), preview: 'job' }),
  'pause-job': () => ({ title: t('Pause'), note: t('The job finishes its current task, and then waits until you resume it.') }),
  'resume-job': () => ({ title: t('Resume'), note: t('The job continues with the task at which it paused.') }),
  'abort-job': () => ({ title: t('Abort'), note: t('The job finishes its current task, and cannot be resumed.') }),
  'acknowledge': () => acknowledging('uid'),
  'ack-cluster-recoveries': () => acknowledging('cluster/alias'),
  'ack-instance-recoveries': () => acknowledging('instance'),
  'begin-downtime': () => ({
    title: t('Begin downtime'),
    note: t('Baton does not fail over a server in downtime, and takes it out of the published readers.'),
    fields: [reason(), owner(), duration()],
    path: ({ kind, target }, values) => path(kind, ...target, values.owner, values.reason, values.duration),
  }),
  'end-downtime': () => ({ title: t('End downtime'), note: t('Baton reports the problems of this server again, and its downtime no longer blocks a failover.') }),
  'drain': () => ({ title: t('Drain'), preview: 'drain', fields: [reason(), owner()], path: ({ target }) => `drain${query({ server: target.join(':') })}` }),
  'repeat-drain': () => ({
    title: t('Repeat the drain'),
    preview: 'drain',
    path: ofDrain('drain', drain => ({ owner: drain.owner, reason: drain.reason, expect: `${drain.expectSeconds}s`, parallel: `${drain.parallel}` })),
  }),
  'undrain': () => ({ title: t('Undrain'), preview: 'undrain', path: ofDrain('undrain', drain => ({ 'drained-by': drain.owner })) }),
  'begin-maintenance': () => ({
    title: t('Begin maintenance'),
    note: t('This locks the server against other operations for ten minutes.'),
    fields: [reason(), owner()],
    path: ({ kind, target }, values) => path(kind, ...target, values.owner, values.reason),
  }),
  'end-maintenance': () => ({ title: t('End maintenance'), note: t('Other operations, including a failover, can change the server again.') }),
  'register-candidate': () => ({
    title: t('Set the promotion rule'),
    note: t('Baton uses this rule when it chooses a new master. It expires after CandidateInstanceExpireMinutes, which is one hour by default.'),
    fields: [{ name: 'rule', label: t('Promotion rule'), options: ['prefer', 'neutral', 'prefer_not', 'must_not'].map(rule => [rule, rule]) }],
    path: ({ kind, target }, values) => path(kind, ...target, values.rule),
  }),
  'discover': () => ({
    title: t('Discover a server'),
    note: t('Baton monitors this server and the others of its cluster.'),
    fields: [{ name: 'host', label: t('Host') }, { name: 'port', label: t('Port'), value: '3306' }],
    path: ({ kind }, values) => path(kind, values.host.trim(), values.port.trim()),
  }),
  'forget': () => ({ title: t('Forget'), note: t('Baton stops monitoring the server. If it still replicates, Baton finds it again.') }),
  'pause-failover': () => ({
    title: t('Pause failover'),
    note: t('Baton does not replace a dead master of this cluster while failover is paused.'),
    fields: [reason(), owner(), duration(['0', t('Until it is resumed')])],
    path: ({ kind, target }, values) => path(kind, ...target) + query({ ...values, duration: values.duration.replace(/^0$/, '') }),
  }),
  'resume-failover': () => ({
    title: t('Resume failover'), lifts: 'resume', note: `${endsBlocker()} ${t('A drain that waits goes on, and can start a switchover at once.')}`,
  }),
  'disable-global-recoveries': () => ({ title: t('Disable all recoveries'), note: t('Baton then replaces no dead master in any cluster.') }),
  'enable-global-recoveries': () => ({ title: t('Enable recoveries'), note: endsBlocker() }),
  'release-failover-brake': () => ({ title: t('Release the brake'), note: endsBlocker() }),
};

/** @param {string} kind @returns {Operation} */
export const operationOf = kind => OPERATIONS[kind]?.() ?? { title: kind, preview: 'plan' };

/**
 * Undefined unless the values are usable.
 * @param {Action} action @param {Record<string, string>} values
 */
export function actionPath(action, values) {
  // Browsers resolve "." and ".." in a path, even encoded, which would shift the other values.
  if (Object.values(values).some(value => /^\.{0,2}$/.test(value.trim()))) return undefined;
  return operationOf(action.kind).path?.(action, values) ?? path(action.kind, ...action.target);
}

/** @param {string} kind @param {Key} key @param {Cluster} [cluster] @returns {Action} */
export const serverAction = (kind, key, cluster) => ({ kind, subject: address(key), target: [key.Hostname, key.Port], cluster });

/** @param {string} kind @param {Cluster} cluster @returns {Action} */
export const clusterAction = (kind, cluster) => ({ kind, subject: clusterTitle(cluster), target: [cluster.ClusterName], cluster });

/** @param {string} name `host:port` @returns {Key} */
export const keyOf = name => ({ Hostname: name.slice(0, name.lastIndexOf(':')), Port: Number(name.slice(name.lastIndexOf(':') + 1)) });

/** @param {AdvisedCommand} command @param {Problem} problem @param {Cluster} cluster @returns {Action} */
export function advisedAction({ name, server, cluster: alias, options }, problem, cluster) {
  if (name === 'failover') return serverAction('accept-loss' in options ? 'failover-with-loss' : 'failover', keyOf(problem.servers[0]), cluster);
  if (server) return { ...serverAction(name, keyOf(server), cluster), onto: options.to ?? options.from };
  return { ...clusterAction(name === 'resume' ? 'resume-failover' : name, cluster), target: [options.job ?? alias].filter(Boolean) };
}

/**
 * The kinds that a server's menu lists.
 * @param {Instance} server @param {Duties} duties @param {Instance} [source]
 */
export function menuOf(server, { isLocked, drain }, source) {
  const threads = [server.ReplicationIOThreadState, server.ReplicationSQLThreadState];
  const asReplica = ['move', 'switchover-to', threads.some(one => one !== THREAD.running) && 'start-replica',
    threads.some(one => one > THREAD.stopped) && 'stop-replica', hasSqlError(server) && 'skip-query',
    source && isReplica(source) && !source.IsCoMaster && 'take-master', 'undo'];
  const asMaster = isLost(server) ? [] : ['graceful-master-takeover-auto'];
  return [
    isLost(server) ? 'rejoin' : !server.IsLastCheckValid && isReplica(server) && server.Replicas.length > 0 && 'recover',
    ...isReplica(server) ? asReplica : asMaster,
    server.Replicas.length > 0 && 'move-replicas',
    server.ReadOnly ? 'set-writeable' : 'set-read-only',
    server.IsDowntimed ? 'end-downtime' : 'begin-downtime',
    drain ? 'undrain' : 'drain',
    isLocked ? 'end-maintenance' : 'begin-maintenance',
    'register-candidate',
    'forget',
    !isLost(server) && (isReplica(server) ? 'force-master-takeover' : 'force-master-failover'),
  ].flatMap(kind => kind || []);
}

/** @param {Instance} server @param {Cluster} cluster @param {Duties} duties @param {Instance} [source] @returns {Action} */
export const menuAction = (server, cluster, duties, source) => ({
  ...serverAction('menu', server.Key, cluster), kinds: menuOf(server, duties, source), drain: duties.drain,
});
