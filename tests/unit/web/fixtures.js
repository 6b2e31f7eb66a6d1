// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

/**
 * A seeded source of integers below a limit.
 * @param {number} seed @returns {(limit: number) => number}
 */
export const seeded = seed => limit => (seed = (seed * 48271) % 2147483647) % limit;
/** @param {string} host @returns {Key} */
export const key = host => ({ Hostname: host, Port: host ? 3306 : 0 });
/** @param {string} host @returns {Cluster} */
export const cluster = host => ({ ClusterName: `${host}:3306`, ClusterAlias: host, CountInstances: 2 });
const position = { LogFile: 'bin.000001', LogPos: 4 };

/** @param {string} host @param {string} master @param {Partial<Instance>} [changes] @returns {Instance} */
export const server = (host, master, changes) => ({
  Key: key(host), MasterKey: key(master), InstanceAlias: '', ClusterName: `${master || host}:3306`, DataCenter: '', Version: '8.4.2',
  ReadOnly: master !== '', IsCoMaster: false, Replicas: [], Problems: [], PromotionRule: 'neutral',
  IsLastCheckValid: true, IsRecentlyChecked: true, LastSeenTimestamp: '',
  ReplicationIOThreadState: 1, ReplicationSQLThreadState: 1, LastIOError: '""', LastSQLError: '""',
  ReplicationLagSeconds: { Int64: 0, Valid: true }, SQLDelay: 0, GtidErrant: '',
  IsDowntimed: false, DowntimeOwner: '', DowntimeReason: '', DowntimeEndTimestamp: '',
  LogBinEnabled: true, Binlog_format: 'ROW', ExecutedGtidSet: '', GtidPurged: '',
  SelfBinlogCoordinates: position, ReadBinlogCoordinates: position, ExecBinlogCoordinates: position,
  SemiSyncMasterEnabled: false, SemiSyncMasterStatus: false, SemiSyncMasterClients: 0, SemiSyncMasterWaitForReplicaCount: 0,
  SemiSyncReplicaEnabled: false, SemiSyncReplicaStatus: false,
  ReplicationGroupName: '', ReplicationGroupMemberRole: '', ReplicationGroupPrimaryInstanceKey: key(''), ...changes,
});

/** @param {Check[]} checks @returns {Readiness} */
export const readiness = (checks = []) => ({ checks, statement: { lines: [{ kind: 'outcome', text: 'b takes over.' }] } });

/** @param {Partial<Drain>} [changes] @returns {Drain} */
export const drain = changes => ({
  id: 1, kind: 'host', name: 'b', owner: 'ann', reason: 'kernel', expectSeconds: 60, parallel: 2, state: 'draining', isInForce: true, why: null, notes: [],
  leftUndone: '', clusters: [{ cluster: 'a', servers: ['b:3306'], why: wording('It still acknowledges.'), changes: [], notes: [] }], ...changes,
});

/** @param {Partial<Job>} changes @returns {Job} */
export const job = changes => ({
  id: 1, kind: 'rolling-restart', cluster: 'a', state: 'paused', stop: '', phase: '', status: 'the hook failed', at: '', changed: '1970-01-01T00:00:00Z',
  hash: '', warnings: [], lacksCandidate: false, hookOutput: '', tasks: [], ...changes,
});

/** @param {string} text @returns {Wording} */
export const wording = text => ({ code: 'any', args: [], text });

/** @param {string} name @param {Partial<AdvisedCommand>} [changes] @returns {AdvisedCommand} */
export const command = (name, changes) => ({ name, server: '', cluster: '', options: {}, line: name, ...changes });

/** @param {string} host @param {string} severity @param {Partial<Problem>} [changes] @returns {Problem} */
export const problem = (host, severity, changes) => ({
  ...wording(`${host} is ill.`), severity, servers: [`${host}:3306`], consequences: [], action: null, commands: [], riskyCommand: null, price: null, ...changes,
});

/** @param {string} host @param {Partial<ServerState>} changes @returns {ServerState} */
export const listed = (host, changes) => ({ server: `${host}:3306`, state: 'ok', label: null, problems: [], roles: [], ...changes });

/** @param {string} text */
const figure = text => ({ ...wording(text), state: 'ok' });

/** @param {string} host @param {Problem[]} problems @returns {Assessment} */
export const assessment = (host, ...problems) => ({
  cluster: `${host}:3306`, state: problems[0]?.severity ?? 'ok', problems, detached: [], servers: [listed('b', { roles: ['next-master'] })],
  figures: { writes: figure('On a'), protection: figure('Protected'), lag: figure('7 s'), nextMaster: figure('b is next') },
});
