// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import assert from 'node:assert/strict';
import test from 'node:test';
import { layOut } from '../../../resources/web/lag.js';
import { buildTree } from '../../../resources/web/tree.js';
import { assessment, cluster, command, drain, listed, problem, readiness, seeded, server, wording } from './fixtures.js';
import { SOURCES, open } from './service.js';

const GREEN = /"class":"[^"]*\bok"/;
const HANGS = new Promise(() => {});

test('nothing is green while any source is missing, fails or hangs', async () => {
  for (const path of ['clusters', 'clusters-analysis', 'cluster/a:3306', 'search/a']) {
    for (const source of Object.keys(SOURCES)) {
      for (const fault of [new Error('down'), HANGS]) {
        assert.doesNotMatch(await open(path, { [source]: fault }).run(), GREEN);
        const page = open(path);
        assert.match(await page.run(), GREEN);
        page.responses[source] = fault;
        assert.doesNotMatch(await page.run(), GREEN);
        assert.match(page.render(), /Stale: last updated/);
      }
    }
  }
});

test('a phone that wakes up is stale until it has new data', async () => {
  const page = open('clusters');
  await page.run();
  page.sleep();
  assert.doesNotMatch(page.render(), GREEN);
  assert.match(await page.run(), GREEN);
});

test('nothing is green without a leader, an assessment or any cluster', async () => {
  for (const changes of [{ health: { ...SOURCES.health, ActiveNode: null } }, { 'v2/assessments': [] }, { 'clusters-info': [] }]) {
    for (const path of ['clusters', 'clusters-analysis']) assert.doesNotMatch(await open(path, changes).run(), GREEN);
  }
});

test('a node that only shares the backend does not vouch for readiness', async () => {
  assert.match(await open('clusters', { health: { ...SOURCES.health, IsActiveNode: false } }).run(), /Not fully checked.*stored data/);
});

test('with the service down, nothing says who takes over, or that a server is safe to switch off', async () => {
  const promises = /b takes over|b is next|takes over next|"drained"|"safe to switch off/g;
  const page = open('cluster/a:3306', {
    'v2/drains': [drain({ state: 'safe' })], 'v2/assessments': [{ ...assessment('a'), servers: [listed('b', { roles: ['next-master', 'drained'] })] }],
  });
  assert.equal(new Set((await page.run()).match(promises)).size, 5);
  for (const source of Object.keys(page.responses)) page.responses[source] = new Error('down');
  assert.equal((await page.run()).match(promises), null);
});

test('the headline is the worst problem with one button, which loses no rows', async () => {
  const commands = [command('resume'), command('rejoin', { server: 'b:3306' })];
  const paused = problem('a', 'not-ready', { commands, riskyCommand: command('force-master-failover', { server: 'a:3306' }), price: wording('It loses rows.') });
  const shown = await open('cluster/a:3306', { 'v2/assessments': [assessment('a', paused, problem('b', 'warning'))] }).run();
  assert.deepEqual(shown.match(/headline \w+|\w is ill|"(Resume failover|Rejoin|Force failover|figures)"|takes over\./g),
    ['headline critical', 'a is ill', '"Resume failover"', '"figures"', '"Rejoin"', '"Force failover"', 'b is ill']);
});

test('the headline of a dead master has the next step of the problem that blocks its failover', async () => {
  const blocked = problem('a', 'failed', { text: 'It is paused.', commands: [command('resume')] });
  const shown = await open('cluster/a:3306', { 'v2/assessments': [{ ...assessment('a', problem('a', 'failed'), blocked), advice: 1 }] }).run();
  assert.deepEqual(shown.match(/a is ill|It is paused|"Resume failover"|"figures"/g), ['a is ill', 'It is paused', '"Resume failover"', '"figures"']);
});

test('an older leader gives facts, its own texts and a notice', async () => {
  const shown = await open('cluster/a:3306', {
    'v2/assessments': [{ ...assessment('a', problem('b', 'warning')), figures: undefined, servers: undefined }],
    'cluster/a:3306': [server('a', ''), server('b', 'a', { ReplicationSQLThreadState: 0 })],
  }).run();
  assert.match(shown, /older version.*b is ill.*card unknown.*card unknown.*SQL thread stopped/);
  assert.doesNotMatch(shown, GREEN);
});

test('a backend that hangs does not hold up the topology', async () => {
  assert.match(await open('cluster/a:3306', { 'audit-recovery?unacknowledged=true': HANGS }).run(), /"0 s"/);
});

test('the worst cluster is first', async () => {
  const shown = await open('clusters', {
    'clusters-info': [...'abcde'].map(cluster),
    'v2/assessments': [
      assessment('a'), assessment('c', problem('c', 'warning')), assessment('d', problem('d', 'not-ready')), assessment('e', problem('e', 'failed')),
    ],
  }).run();
  assert.deepEqual(shown.match(/(?<=cluster\/)\w/g), [...'edcba']);
});

test('the results of doctor are folded, and each is shown once', async () => {
  /** @type {Check} */
  const check = { rule: 'sync-binlog', severity: 'warning', servers: ['a:3306'], consequence: 'Loses writes.', remedy: 'SET GLOBAL' };
  const checks = [check, check, { ...check, servers: ['b:3306'], remedy: 'my.cnf' }];
  const shown = await open('cluster/a:3306', { 'v2/readiness/a:3306': [readiness(checks)] }).run();
  assert.deepEqual(shown.match(/"details"|sync-binlog|Loses writes|SET GLOBAL|my.cnf/g), ['"details"', 'sync-binlog', 'Loses writes', 'SET GLOBAL', 'my.cnf']);
});

test('an old master is shown with its cluster, which is not OK until it has rejoined', async () => {
  const old = server('old', '', { ReadOnly: true, IsDowntimed: true, DowntimeReason: 'lost-in-recovery' });
  const after = {
    'clusters-info': [cluster('a'), cluster('old')], 'downtimed': [old], 'instance/old/3306': old,
    'v2/old-masters': [{ key: old.Key, cluster: 'a:3306' }],
    'v2/assessments': [
      { ...assessment('a', problem('old', 'warning', { commands: [command('rejoin', { server: 'old:3306' })] })), detached: [{ server: 'old:3306' }] },
    ],
  };
  assert.match(await open('cluster/old:3306', after).run(), /old:3306 was replaced by a:3306.*Rejoin.*b:3306.*old:3306/);
  const list = await open('clusters', after).run();
  assert.deepEqual(list.match(/(?<=cluster\/)\w+/g), ['a']);
  assert.doesNotMatch(list, /badge ok/);
});

test('a read-only user gets no control, and stale data disable all', async () => {
  assert.doesNotMatch(await open('cluster/a:3306', { 'v2/caller': { mayWrite: false, node: {} } }).run(), /data-action|data-move/);
  const page = open('cluster/a:3306');
  assert.match(await page.run(), /"aria-disabled":"false".*data-move/);
  page.responses['cluster/a:3306'] = new Error('down');
  assert.doesNotMatch(await page.run(), /"aria-disabled":"false"|data-move/);
});

test('a server has the state, the label and the roles that the service gives it, and its details begin with its problem', async () => {
  const servers = [listed('b', { state: 'failed', label: wording('One of two masters'), problems: [1], roles: ['errant', 'a-later-role'] })];
  const shown = await open('cluster/instance/b/3306', {
    'v2/assessments': [{ ...assessment('a', problem('a', 'failed'), problem('b', 'failed')), servers }],
    'cluster/instance/b/3306': [server('a', ''), server('b', 'a')],
    'v2/explain/instance/b/3306': { server: { instance: server('b', 'a'), observation: {}, marks: { tags: {} }, details: {} } },
  }).run();
  assert.deepEqual(shown.match(/card (ok|critical|details)|One of two masters|errant transactions(?="])|b is ill|"Role"/g),
    ['card ok', 'card critical', 'One of two masters', 'errant transactions', 'card details', 'b is ill', '"Role"', 'b is ill']);
});

test('the last known state of an unreachable server is not shown', async () => {
  const servers = [server('b', 'a', { IsLastCheckValid: false, ReadOnly: false })];
  assert.doesNotMatch(await open('cluster/a:3306', { 'cluster/a:3306': servers }).run(), /"writable"|"0 s"/);
});

test('the list has the figures and a filter, and as many requests for 500 clusters as for one', async () => {
  const names = Array.from({ length: 500 }, (_, index) => `db${index}`);
  const [small, large] = [open('clusters'), open('clusters?s=DB499', {
    'clusters-info': names.map(cluster), 'v2/assessments': names.map(name => assessment(name)),
  })];
  await small.run();
  assert.deepEqual((await large.run()).match(/cluster\/\w+|7 s/g), ['cluster/db499', '7 s']);
  assert.deepEqual([...large.poller.entries.keys()], [...small.poller.entries.keys()]);
});

test('cards leave out a domain that all servers have, but no part of an IP address', async () => {
  for (const [master, replica, title] of [['db.east.example', 'db.west.example', 'db.west'], ['10.0.0.1', '11.0.0.1', '11.0.0.1']]) {
    assert.ok((await open('cluster/a:3306', { 'cluster/a:3306': [server(master, ''), server(replica, master)] }).run()).includes(`["${title}:3306"]`));
  }
});

test('health does not change the order of a tree', () => {
  const state = /** @type {ClusterState} */ ({ servers: new Map([['db10:3306', listed('db10', { state: 'failed', label: wording('Down') })]]) });
  const [root] = buildTree([server('a', ''), server('db10', 'a'), server('db9', 'a')], state);
  assert.deepEqual([root.level, ...root.children.map(one => one.name)], ['critical', 'db9:3306', 'db10:3306']);
});

test('curves share round axes, end now, and have gaps', () => {
  const { lags, times, paths } = layOut([{ server: 'b', lagSeconds: [0, 17, null, 10] }, { server: 'c', lagSeconds: [5] }], 30_000, 660_000);
  assert.deepEqual(lags.map(one => one.seconds), [0, 5, 10, 15, 20]);
  assert.deepEqual(times.map(one => [one.time / 60_000, one.x]), [[10, 90], [8, 70], [6, 50], [4, 30], [2, 10]]);
  assert.deepEqual(paths, ['M80 100L85 100L90 15M95 50L100 50', 'M95 75L100 75']);
});

test('a tree has each server once, below its master, despite loops and orphans', () => {
  const random = seeded(42);
  /** @param {import('../../../resources/web/tree.js').Branch} branch @returns {Instance[]} */
  function flatten(branch) {
    for (const child of branch.children) assert.deepEqual(child.server.MasterKey, branch.server.Key);
    return [branch.server, ...branch.children.flatMap(flatten)];
  }
  for (let round = 0; round < 300; round++) {
    const servers = Array.from({ length: 9 }, (_, index) => server(`db${index}`, `db${random(11)}`, { ReadOnly: random(3) > 0 }));
    assert.deepEqual(buildTree(servers).flatMap(flatten).map(one => servers.indexOf(one)).sort(), [...servers.keys()]);
  }
  assert.deepEqual(buildTree([server('a', 'b', { ReadOnly: false }), server('b', 'a')]).map(root => root.name), ['a:3306']);
});

test('a cluster shows its drains, calls only a safe one safe, and offers to repeat a blocked one', async () => {
  const page = open('cluster/a:3306', { 'v2/drains': [drain()] });
  assert.match(await page.run(), /Drains.*not safe to switch off.*ann: kernel.*It still acknowledges.*Undrain/);
  assert.doesNotMatch(page.render(), /Repeat the drain/);
  page.responses['v2/drains'] = [drain({ state: 'blocked' })];
  assert.match(await page.run(), /Repeat the drain.*Undrain/);
  page.responses['v2/drains'] = [drain({ state: 'safe' })];
  assert.match(await page.run(), /"safe to switch off/);
  page.responses['v2/drains'] = [drain({ state: 'ended', isInForce: false })];
  assert.doesNotMatch(await page.run(), /Drains/);
});

test('the lag of a delayed replica is what exceeds its delay, as in the figure', async () => {
  for (const [behind, lag] of [[40, '0 s'], [3_607, '7 s']]) {
    const delayed = server('b', 'a', { SQLDelay: 3_600, ReplicationLagSeconds: { Int64: Number(behind), Valid: true } });
    assert.match(await open('cluster/a:3306', { 'cluster/a:3306': [server('a', ''), delayed] }).run(), new RegExp(`"class":"lag"[^[]*\\["${lag}"`));
  }
});

test('a card says once that its server is detached', async () => {
  const servers = [{ server: 'old:3306', state: 'warning', label: { code: 'is-detached', args: [], text: 'Detached' }, problems: [], roles: [] }];
  const shown = await open('cluster/a:3306', {
    'cluster/a:3306': [server('a', ''), server('old', '')], 'instance/old/3306': server('old', ''),
    'v2/assessments': [{ ...assessment('a'), servers, detached: [{ server: 'old:3306' }] }],
  }).run();
  assert.doesNotMatch(shown, /"role"},"children":\["Detached/);
  assert.match(shown, /badge warning[^[]*\["Detached/);
});
