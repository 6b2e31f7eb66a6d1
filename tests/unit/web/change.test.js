// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import test from 'node:test';
import { ServiceError } from '../../../resources/web/api.js';
import { Change } from '../../../resources/web/change.js';
import { changeView } from '../../../resources/web/changeview.js';
import { actionPath, menuOf, serverAction } from '../../../resources/web/operations.js';
import { cluster, command, drain, job, key, problem, server, wording } from './fixtures.js';

const STEP = { id: 1, kind: 'point-to', target: { host: 'b', port: 3306 }, other: null, hooks: '', why: '' };
/** @param {string} hash @returns {Plan} */
const plan = hash => ({
  hash, summary: 'Move b.', warnings: ['It lags.'], knownLoss: 0, failed: null, danger: null, moves: [{ server: STEP.target }],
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
  return { change, sent, confirmed: () => sent.filter(path => path.includes('confirm=')), shown: () => JSON.stringify(changeView(change, '', true)) };
}

test('the plan that was shown is confirmed once, however often the button is pressed', async () => {
  const { change, confirmed, shown } = await begin('relocate', []);
  assert.match(shown(), /It lags.*Move b.*no return is step 1 of 1.*Point of no return.*point-to b:3306/);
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

test('a change that the service calls dangerous says why, and needs the name', async () => {
  const afterwards = { problems: [problem('a', 'failed')], protection: null };
  const danger = { ...wording('Commits will wait.'), name: 'shop' };
  const { change, confirmed, shown } = await begin('relocate', [[/plan=1/, { ...plan('one'), danger, afterwards }]]);
  assert.match(shown(), /Commits will wait.*Afterwards.*critical.*a is ill.*It lags.*Move b.*Type shop/);
  await change.confirm({ name: 'shoe' });
  assert.deepEqual(confirmed(), []);
  await change.confirm({ name: 'shop ' });
  assert.equal(confirmed().length, 1);
});

test('so does any change if the service is too old to say', async () => {
  /** @type {[Plan | Job, string][]} */
  const rows = [[plan('one'), ''], [{ ...plan('one'), danger: undefined }, 'shop'], [job({ danger: null }), ''], [job({}), 'shop']];
  for (const [preview, name] of rows) assert.equal((await begin('undo', [[/plan=1/, preview]])).change.nameToType, name);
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
  change.enter('running');
  await change.follow();
  assert.doesNotMatch(shown(), /Failed/);
  runs.unshift({ uid: 'new', ended: false, plan: plan('one'), steps: [{ ...STEP, state: 'started' }] });
  await change.follow();
  assert.match(shown(), /badge warning[^[]*\["Running/);
});

test('every entry of a menu leads to an endpoint', () => {
  const catalogue = readdirSync('model/api').map(file => readFileSync(`model/api/${file}`, 'utf8')).join();
  const servers = [server('b', 'a'), server('b', 'a', { ReplicationIOThreadState: 0, IsDowntimed: true, DowntimeReason: 'lost-in-recovery' }),
    server('a', '', { IsLastCheckValid: false, Replicas: [key('b')] }), server('b', 'a', { ReplicationSQLThreadState: 0, LastSQLError: '1062' })];
  for (const kind of servers.flatMap((one, index) => menuOf(one, { isLocked: index > 0, drain: index > 0 ? drain() : undefined }, servers[0])).filter(one => !one.startsWith('move'))) {
    const values = { owner: 'o', reason: 'r', duration: '1h', rule: 'prefer' };
    const [name, ...rest] = actionPath(serverAction(kind, key('b'), cluster('a')), values)?.split('?')[0].split('/') ?? [];
    assert.match(catalogue, new RegExp(`"/api/${name}(/:\\w+){${rest.length}}"`), kind);
  }
});

test('only the service says that there is no new problem', async () => {
  for (const allClear of [wording('All clear.'), null]) {
    const { shown } = await begin('relocate', [[/plan=1/, { ...plan('one'), afterwards: { problems: [], protection: null, allClear } }]]);
    assert.deepEqual(shown().match(/All clear|no new problem/g), allClear && ['All clear']);
  }
});

test('the result of a failover begins with its loss', async () => {
  const { change, shown } = await begin('recover', [[/plan=1/, { ...plan('one'), knownLoss: 79 }]]);
  await change.confirm({});
  assert.match(shown(), /result warning.*Transactions lost: 79/);
  assert.doesNotMatch(shown(), /Done/);
});

test('a drain is sent with allow-unprotected only if the user has accepted that', async () => {
  const terms = { reason: 'a&b', owner: 'ann' };
  const harmless = await begin('drain', [[/plan=1/, drain({ hash: 'one', danger: null, unprotected: [] })], [/confirm/, drain()]]);
  await harmless.change.confirm(terms);
  assert.match(harmless.confirmed()[0], /^drain\?server=b%3A3306&confirm=one&id=[\d-]+&reason=a%26b&owner=ann$/);

  const part = { cluster: 'shop', servers: ['b:3306'], why: null, changes: [wording('Switch over.')], notes: [wording('It commits alone.')] };
  const preview = drain({ hash: 'one', clusters: [part], unprotected: ['shop'], danger: { ...wording('Not protected.'), name: 'b:3306' } });
  const { change, confirmed, shown } = await begin('drain', [[/plan=1/, preview], [/confirm/, drain()]]);
  assert.match(shown(), /Not protected.*It commits alone.*Servers: b:3306.*Switch over.*Reason.*Accept that shop/);
  await change.confirm({ ...terms, name: 'b:3306' });
  await change.confirm({ ...terms, unprotected: 'on' });
  assert.deepEqual(confirmed(), []);
  await change.confirm({ ...terms, name: 'b:3306', unprotected: 'on' });
  assert.match(confirmed()[0], /&allow-unprotected=1$/);
});

test('a repeated drain keeps its terms, and is followed until the service is down', async () => {
  /** @type {[RegExp, unknown]} */
  const drains = [/^v2\/drains/, []];
  const { change, confirmed, shown } = await begin('repeat-drain', [[/plan=1/, drain({ hash: 'one', danger: null })], [/confirm/, drain()], drains], { drain: drain() });
  await change.confirm({});
  assert.match(confirmed()[0], /^drain\?host=b&owner=ann&reason=kernel&expect=60s&parallel=2&confirm=one/);
  assert.match(shown(), /It still acknowledges.*draining, not safe/);
  /** @type {[unknown, RegExp][]} */
  const rows = [
    [[drain({ state: 'blocked' })], /blocked, not safe.*Repeat the drain.*Undrain/], [[drain({ id: 2 }), drain({ state: 'safe' })], /"safe to switch off/],
    [new Error('down'), /^(?!.*safe).*Unknown/],
  ];
  for (const [response, text] of rows) {
    drains[1] = response;
    await change.follow();
    assert.match(shown(), text);
  }
});

test('an undrain names the other drains of its servers, and what it has left undone', async () => {
  const { change, confirmed, shown } = await begin('undrain', [
    [/plan=1/, drain({ notes: [wording('Bob drains it too.')] })], [/confirm/, drain({ state: 'returning', isInForce: false })],
    [/^v2\/drains/, [drain({ state: 'ended', isInForce: false, leftUndone: 'It is stopped.' })]],
  ], { drain: drain() });
  assert.match(shown(), /Bob drains it too.*ends the drain of b by ann(?!.*will serve again)/);
  await change.confirm({});
  assert.match(confirmed()[0], /^undrain\?host=b&drained-by=ann&/);
  assert.match(shown(), /not back in service yet/);
  await change.follow();
  assert.match(shown(), /It is stopped.*result warning/);
});

/** @param {string} host @param {Problem[]} problems */
const stateOf = (host, ...problems) => /** @type {ClusterState} */ ({ cluster: cluster(host), state: 'failed', problems });
/** @param {AdvisedCommand} riskyCommand */
const blocked = riskyCommand => problem('b', 'failed', { riskyCommand, price: wording('It can lose rows.') });

test('lifting a blocker shows the price of the failover, and needs the name', async () => {
  const everywhere = { cluster: undefined, target: ['*'] };
  /** @type {[string, AdvisedCommand, Partial<Action>?][]} */
  const rows = [
    ['resume-failover', command('resume')], ['end-downtime', command('end-downtime', { server: 'b:3306' })],
    ['end-downtime', command('end-downtime', { server: 'another-replica:3306' })], ['end-maintenance', command('end-maintenance', { server: 'b:3306' })],
    ['acknowledge', command('ack-cluster-recoveries')], ['ack-instance-recoveries', command('ack-cluster-recoveries')],
    ['release-failover-brake', command('release-failover-brake'), everywhere], ['enable-global-recoveries', command('enable-global-recoveries'), everywhere],
  ];
  for (const [kind, risky, more] of rows) {
    const { change, sent } = await begin(kind, [], more);
    const states = [stateOf('other'), stateOf('shop', blocked(risky))];
    assert.match(JSON.stringify(changeView(change, '', true, states)), /shop: It can lose rows.*Type shop to confirm.*primary.danger/, kind);
    await change.confirm({ comment: 'seen', name: 'other' }, states);
    assert.deepEqual(sent, [], kind);
    await change.confirm({ comment: 'seen', name: 'shop' }, states);
    assert.match(sent.join(' '), /^(?!.*name=)\S+$/, kind);
  }
});

test('what does not lift that blocker needs no name', async () => {
  for (const more of [{ kind: 'end-maintenance' }, { subject: 'c:3306' }, { cluster: cluster('other') }]) {
    const { change } = await begin('end-downtime', [], more);
    await change.confirm({}, [stateOf('shop', blocked(command('end-downtime', { server: 'b:3306' })))]);
    assert.equal(change.phase, 'done');
  }
});

test('a loss is not exact while more may be lost', async () => {
  const { change, shown } = await begin('recover', [[/plan=1/, { ...plan('one'), knownLoss: 25, unknownLoss: 'it committed alone' }]]);
  assert.deepEqual(shown().match(/: (at least )?25/g), [': at least 25']);
  await change.confirm({});
  assert.match(shown(), /result warning.*Transactions lost: at least 25/);
  assert.doesNotMatch(shown(), /: 25/);
});

test('a preview is withdrawn when its cluster gets another master', async () => {
  const { change, confirmed, shown } = await begin('relocate', []);
  for (const states of [[stateOf('shop')], [stateOf('shop'), stateOf('other')]]) change.review(states);
  assert.equal(change.phase, 'ready');
  change.review([{ ...stateOf('shop'), cluster: { ...cluster('shop'), ClusterName: 'new:3306' } }]);
  await change.confirm({});
  assert.match(shown(), /withdrawn/);
  assert.deepEqual(confirmed(), []);
});

test('a rebuild cannot be undone', async () => {
  const { change } = await begin('rebuild', []);
  await change.confirm({});
  assert.deepEqual([change.phase, change.undo], ['done', undefined]);
});
