// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import assert from 'node:assert/strict';
import test from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { Poller, STALE_AFTER_MS } from '../../../resources/web/api.js';
import { findingVerdict, serverVerdict } from '../../../resources/web/health.js';
import { renderPage } from '../../../resources/web/page.js';
import { parseRoute } from '../../../resources/web/routes.js';
import { serverCard } from '../../../resources/web/servers.js';
import { buildTree } from '../../../resources/web/tree.js';
import { cluster, finding, readiness, seeded, server } from './fixtures.js';

const GREEN = /"class":"[^"]*\bok"/;
const HANGS = new Promise(() => {});
const SOURCES = {
  'health': { Hostname: 'node', IsActiveNode: true, ActiveNode: { Hostname: 'node' }, RaftLeader: '' },
  'clusters-info': [cluster('a')], 'problems': [], 'downtimed': [], 'v2/findings': [], 'v2/readiness': [readiness('a')],
};

/**
 * A page on a service in memory, in virtual time.
 * @param {string} path @param {Record<string, unknown>} [changes]
 */
function open(path, changes) {
  /** @type {Record<string, unknown>} */
  const responses = { ...SOURCES, 'v2/caller': { mayWrite: true, node: {} }, 'cluster/a:3306': [server('a', ''), server('b', 'a')], ...changes };
  let now = 1_000_000;
  const poller = new Poller(async whole => {
    const asked = whole.replace('?summary=1', '');
    if (responses[asked] instanceof Error) throw responses[asked];
    return { value: await responses[asked] ?? [], size: 0 };
  }, () => {}, () => now);
  const render = () => JSON.stringify(renderPage(poller, parseRoute(path), false).regions);
  async function run() {
    for (const end = now + STALE_AFTER_MS; now < end; now += 1_000) {
      render();
      poller.poll();
      await setImmediate();
    }
    return render();
  }
  return { responses, render, run, sleep: () => (now += 3_600_000) };
}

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

test('nothing is green without a leader, a readiness or any cluster', async () => {
  for (const changes of [{ health: { ...SOURCES.health, ActiveNode: null } }, { 'v2/readiness': [] }, { 'clusters-info': [] }]) {
    for (const path of ['clusters', 'clusters-analysis']) assert.doesNotMatch(await open(path, changes).run(), GREEN);
  }
});

test('a node that only shares the backend does not vouch for readiness', async () => {
  assert.match(await open('clusters', { health: { ...SOURCES.health, IsActiveNode: false } }).run(), /Not fully checked.*stored data/);
});

test('a stale cluster with warnings is not called ready', async () => {
  const page = open('cluster/a:3306', { 'v2/readiness': [readiness('a', { warnings: ['w'] })] });
  assert.match(await page.run(), /Ready/);
  page.sleep();
  assert.doesNotMatch(page.render(), /Ready/);
});

test('a group needs no readiness; that of an inner tree counts', async () => {
  assert.match(await open('clusters', { 'v2/readiness': [], 'masters': [server('a', '', { ReplicationGroupName: 'g' })] }).run(), GREEN);
  const inner = { 'v2/readiness': [readiness('a'), readiness('b', { ready: false })], 'instance/b/3306': server('b', 'a') };
  assert.match(await open('clusters', inner).run(), /Not ready for failover/);
});

test('a backend that hangs does not hold up the topology', async () => {
  assert.match(await open('cluster/a:3306', { 'audit-recovery?unacknowledged=true': HANGS }).run(), /SQL running/);
});

test('the worst cluster is first', async () => {
  const shown = await open('clusters', {
    'clusters-info': [...'abcde'].map(cluster),
    'v2/readiness': [readiness('a'), readiness('c', { ready: false })],
    'problems': [server('x', 'd', { IsLastCheckValid: false })],
    'v2/findings': [finding('e', 'DeadMaster')],
  }).run();
  assert.deepEqual(shown.match(/(?<=cluster\/)\w/g), [...'edcba']);
});

test('the results of doctor are shown with their remedies', async () => {
  /** @type {Check} */
  const check = { rule: 'sync-binlog', severity: 'warning', servers: ['a:3306'], consequence: 'Loses writes.', remedy: 'SET GLOBAL' };
  assert.match(await open('clusters-analysis', { 'v2/readiness': [readiness('a', { checks: [check] })] }).run(), /Loses writes.*sync-binlog: a:3306.*SET GLOBAL/);
  const summary = { 'v2/readiness': [readiness('a', { checks: undefined, briefChecks: [check] })], 'v2/readiness/a:3306': [readiness('a', { checks: [check] })] };
  assert.match(await open('cluster/a:3306', summary).run(), /Ready, with warnings.*Loses writes/);
});

test('an old master is shown with its cluster, which is not OK until it has rejoined', async () => {
  const old = server('old', '', { ReadOnly: true, IsDowntimed: true, DowntimeReason: 'lost-in-recovery' });
  const after = {
    'clusters-info': [cluster('a'), cluster('old')], 'downtimed': [old], 'instance/old/3306': old,
    'v2/old-masters': [{ key: old.Key, cluster: 'a:3306' }],
  };
  assert.match(await open('cluster/old:3306', after).run(), /old:3306 was replaced by a:3306.*b:3306.*old:3306.*Rejoin/);
  const list = await open('clusters', after).run();
  assert.deepEqual(list.match(/(?<=cluster\/)\w+/g), ['a']);
  assert.doesNotMatch(list, GREEN);
});

test('a cluster whose master is dead is not called ready, and offers the failover', async () => {
  /** @param {string} gate */
  function shown(gate) {
    const dead = finding('a', 'DeadMaster', { IsActionableRecovery: true });
    dead.evidence.gate = { gate, why: '', remedy: '' };
    return open('cluster/a:3306', { 'v2/findings': [dead] }).run();
  }
  assert.match(await shown('recovery-in-progress'), /Failover in progress/);
  assert.doesNotMatch(await shown('recovery-in-progress'), /Ready for|"Recover"/);
  assert.match(await shown('filtered-out'), /"Recover".*"Force failover".*The master is unreachable/);
});

test('a read-only user gets no control, and stale data disable all', async () => {
  assert.doesNotMatch(await open('cluster/a:3306', { 'v2/caller': { mayWrite: false, node: {} } }).run(), /data-action|data-move/);
  const page = open('cluster/a:3306');
  assert.match(await page.run(), /"aria-disabled":"false".*data-move/);
  page.responses['cluster/a:3306'] = new Error('down');
  assert.doesNotMatch(await page.run(), /"aria-disabled":"false"|data-move/);
});

test('each state of a server has its level', () => {
  /** @type {[Partial<Instance>, Level][]} */
  const rows = [
    [{}, 'ok'], [{ IsLastCheckValid: false }, 'critical'], [{ IsRecentlyChecked: false }, 'unknown'],
    [{ ReplicationSQLThreadState: 0 }, 'critical'], [{ ReplicationIOThreadState: 0 }, 'critical'], [{ ReplicationIOThreadState: 2 }, 'warning'],
    [{ Problems: ['of_a_later_version'] }, 'warning'], [{ IsDowntimed: true, IsLastCheckValid: false }, 'info'],
    [{ IsDowntimed: true, DowntimeReason: 'lost-in-recovery' }, 'warning'],
  ];
  assert.deepEqual(rows.map(([changes]) => [changes, serverVerdict(server('b', 'a', changes), true).level]), rows);
  assert.doesNotMatch(JSON.stringify(serverCard(server('b', 'a', { IsLastCheckValid: false }), true)), /running|Lag/);
});

test('downtime does not excuse a split brain', () => {
  const levels = ['DeadMaster', 'TwoWriteableMasters'].map(code => findingVerdict(finding('a', code, { IsDowntimed: true })).level);
  assert.deepEqual(levels, ['info', 'critical']);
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
