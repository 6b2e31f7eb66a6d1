// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import test from 'node:test';
import { ServiceError } from '../../../resources/web/api.js';
import { Change } from '../../../resources/web/change.js';
import { changeView } from '../../../resources/web/changeview.js';
import { actionPath, menuOf, serverAction } from '../../../resources/web/operations.js';
import { cluster, job, key, server } from './fixtures.js';

const STEP = { id: 1, kind: 'point-to', target: { host: 'b', port: 3306 }, other: null, hooks: '', why: '' };
/** @param {string} hash @returns {Plan} */
const plan = hash => ({
  hash, summary: 'Move b.', warnings: ['It lags.'], knownLoss: 0, failed: null, moves: [{ server: STEP.target }],
  stages: [{ pointOfNoReturn: true, steps: [STEP] }],
});

/**
 * A change on a service in memory, which responds by the first pattern that matches.
 * @param {string} kind @param {[RegExp, unknown][]} responses @param {Partial<Action>} [more]
 */
async function begin(kind, responses, more) {
  /** @type {string[]} */
  const sent = [];
  const change = new Change({ ...serverAction(kind, key('b'), cluster('shop')), ...more }, async path => {
    sent.push(path);
    const value = responses.find(([pattern]) => pattern.test(path))?.[1] ?? (path.endsWith('plan=1') ? plan('one') : []);
    if (value instanceof Error) throw value;
    return { value, size: 0 };
  }, () => {});
  await change.begin();
  return { change, confirmed: () => sent.filter(path => path.includes('confirm=')), shown: () => JSON.stringify(changeView(change, '', true)) };
}

test('the plan that was shown is confirmed once, however often the button is pressed', async () => {
  const { change, confirmed, shown } = await begin('relocate', []);
  assert.match(shown(), /Move b.*no return is step 1 of 1.*It lags.*Point of no return.*point-to b:3306/);
  await Promise.all([change.confirm({}), change.confirm({})]);
  await change.confirm({});
  assert.match(confirmed().join(' '), /^relocate\/b\/3306\?confirm=one&id=\S+$/);
  assert.equal(change.undo?.kind, 'undo');
});

test('undo is offered only if the service can plan it', async () => {
  const { change } = await begin('relocate', [[/^undo/, new ServiceError('no')]]);
  await change.confirm({});
  assert.deepEqual([change.phase, change.undo], ['done', undefined]);
});

test('an outdated plan is replaced, and needs a new confirmation with a new id', async () => {
  const { change, confirmed, shown } = await begin('relocate', [[/confirm=one/, new ServiceError('changed', 409, plan('two'))]]);
  await change.confirm({});
  assert.match(shown(), /nothing was done/);
  await change.confirm({});
  const [first, second] = confirmed().map(path => new URLSearchParams(path.split('?')[1]));
  assert.equal(second.get('confirm'), 'two');
  assert.notEqual(first.get('id'), second.get('id'));
});

test('after a lost response the result is unknown, and the same request can be repeated', async () => {
  for (const error of [new Error('No connection'), new ServiceError('still running', 504)]) {
    const { change, confirmed } = await begin('relocate', [[/confirm/, error]]);
    await change.confirm({});
    assert.equal(change.phase, 'unknown');
    await change.confirm({});
    assert.deepEqual(confirmed(), [confirmed()[0], confirmed()[0]]);
  }
});

test('a forced failover needs the name of the cluster', async () => {
  const { change, confirmed } = await begin('force-master-failover', []);
  await change.confirm({ name: 'shoe' });
  assert.deepEqual(confirmed(), []);
  await change.confirm({ name: 'shop ' });
  assert.equal(confirmed().length, 1);
});

test('so does every change that stops writes, adds a writer or skips a transaction, and no other', async () => {
  /** @type {[string, Plan | Job, string, Partial<Action>?][]} */
  const rows = [
    ['undo', { ...plan('one'), outageMicroseconds: 500 }, 'shop'], ['undo', plan('one'), ''],
    ['stop-replica', { ...plan('one'), warnings: ['commits on a:3306 will wait'] }, 'shop'],
    ['stop-replica', { ...plan('one'), warnings: ['a:3306 will commit alone until a replica can acknowledge'] }, 'shop'],
    ['set-read-only', { ...plan('one'), outageMicroseconds: -1_000 }, 'shop'], ['set-read-only', plan('one'), ''],
    ['set-read-only', plan('one'), 'shop', { isCoMaster: true }], ['set-writeable', plan('one'), 'shop'], ['skip-query', plan('one'), 'shop'],
    ['recover', { ...plan('one'), stages: [{ pointOfNoReturn: true, steps: [{ ...STEP, kind: 'set-writeable' }] }] }, 'shop'],
    ['rolling-restart', job({ tasks: [{ server: 'a', newMaster: 'b', ended: '' }] }), 'shop'], ['rolling-restart', job({}), ''],
  ];
  for (const [kind, preview, name, more] of rows) assert.equal((await begin(kind, [[/plan=1/, preview]], more)).change.nameToType, name, kind);
});

test('a refusal shows its reason, and cannot be confirmed', async () => {
  const places = [{ key: key('c'), possible: false, why: 'c has no binlog', operation: [] }];
  const { change, confirmed, shown } = await begin('move', [[/destinations/, places]], { onto: 'c:3306' });
  await change.confirm({});
  assert.match(shown(), /c has no binlog/);
  assert.deepEqual(confirmed(), []);
});

test('the steps of an earlier run of the same plan are not shown as progress', async () => {
  const runs = [{ uid: 'old', ended: true, plan: plan('one'), steps: [{ ...STEP, state: 'failed' }] }];
  const { change, shown } = await begin('relocate', [[/^v2\/plan/, runs]]);
  await change.follow();
  assert.doesNotMatch(shown(), /Failed/);
  runs.unshift({ uid: 'new', ended: false, plan: plan('one'), steps: [{ ...STEP, state: 'started' }] });
  await change.follow();
  assert.match(shown(), /Running/);
});

test('every entry of a menu leads to an endpoint', () => {
  const catalogue = readdirSync('model/api').map(file => readFileSync(`model/api/${file}`, 'utf8')).join();
  const servers = [server('b', 'a'), server('b', 'a', { ReplicationIOThreadState: 0, IsDowntimed: true, DowntimeReason: 'lost-in-recovery' }),
    server('a', '', { IsLastCheckValid: false, Replicas: [key('b')] }), server('b', 'a', { ReplicationSQLThreadState: 0, LastSQLError: '1062' })];
  for (const kind of servers.flatMap((one, index) => menuOf(one, index > 0, servers[0])).filter(one => !one.startsWith('move'))) {
    const values = { owner: 'o', reason: 'r', duration: '1h', rule: 'prefer' };
    const [name, ...rest] = actionPath(serverAction(kind, key('b'), cluster('a')), values)?.split('/') ?? [];
    assert.match(catalogue, new RegExp(`"/api/${name}(/:\\w+){${rest.length}}"`), kind);
  }
});
