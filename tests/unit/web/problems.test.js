// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import assert from 'node:assert/strict';
import test from 'node:test';
import { affectedBy } from '../../../resources/web/fleet.js';
import { remedyOf } from '../../../resources/web/operations.js';
import { troubledJobs } from '../../../resources/web/problems.js';
import { blocked, cluster, finding, job, key, readiness, server } from './fixtures.js';
import { open } from './service.js';

/** @type {[string, Record<string, unknown>, RegExp][]} */
const CAUSES = [
  ['a dead master', {
    'v2/findings': [finding('a', 'DeadMaster', { Description: 'It is down.', IsActionableRecovery: true }),
      finding('b', 'FirstTierReplicaFailingToConnectToMaster', { ClusterDetails: cluster('a') })],
    'problems': [server('a', '', { IsLastCheckValid: false }), server('b', 'a', { ReplicationIOThreadState: 2 })],
    'v2/readiness': [blocked('a', ['filtered-out'], 'down-blocked')],
  }, /It is down.*"Recover"/],
  ['a pause', { 'v2/failover-pauses': [{ cluster: 'a:3306', owner: 'ann', reason: 'audit' }], 'v2/readiness': [blocked('a', ['paused'])] },
    /Failover is paused.*"Resume failover"/],
  ['the brake', { 'v2/failover-brake': { engaged: true, waiting: [] }, 'v2/readiness': [blocked('a', ['failover-brake'])] }, /brake is engaged.*"Release all/],
  ['a failed job', { 'v2/jobs': [job({})] }, /Rolling restart 1 is paused: the hook failed.*"Resume".*"Abort"/],
  ['a job whose cluster has a new name', { 'v2/jobs': [job({ cluster: 'z:3306', tasks: [{ server: 'z:3306', newMaster: 'a:3306', ended: '' }] })] }, /is paused/],
  ['a duplicate key', { problems: [server('b', 'a', { ReplicationSQLThreadState: 0, LastSQLError: '"Duplicate entry"' })] },
    /stopped with an error.*Duplicate entry.*"Start replication".*"Skip the transaction"/],
  ['a blocker', { 'v2/readiness': [blocked('a', ['no-candidate'])] }, /Blocker: no-candidate/],
  ['a critical result of doctor', { 'v2/readiness': [readiness('a', { briefChecks: [{ rule: 'server-id', severity: 'critical' }] })] }, /results: server-id/],
];

for (const [name, responses, expected] of CAUSES) {
  test(`${name} is one problem on every view, and a sentence without codes`, async () => {
    for (const path of ['clusters', 'cluster/other', 'audit-recovery', 'status']) {
      const { run, page } = open(path, responses);
      await run();
      assert.equal(page().count, '1');
    }
    const shown = await open('clusters-analysis', responses).run();
    assert.match(shown, expected);
    assert.doesNotMatch(shown, /DeadMaster|FirstTier|No problems/);
  });
}

test('a downtime is not counted, and stale data never count as no problem', async () => {
  const { run, page, sleep } = open('clusters-analysis', { downtimed: [server('b', 'a', { IsDowntimed: true })] });
  assert.match(await run(), /"End downtime"/);
  assert.equal(page().count, '0');
  sleep();
  assert.equal(page().count, '?');
});

test('an ended job is a problem if it failed lately, and no newer one follows', () => {
  const [failed, done] = [job({ state: 'aborted' }), job({ state: 'done' })];
  for (const one of [failed, job({ state: 'dropped' }), { ...done, leftUndone: ['b'] }]) assert.deepEqual(troubledJobs([one], 0), [one]);
  for (const jobs of [[done, failed], [{ ...failed, status: 'by ann' }], [{ ...failed, status: 'on request' }]]) assert.deepEqual(troubledJobs(jobs, 0), []);
  assert.deepEqual(troubledJobs([failed], 25 * 3_600_000), []);
});

test('there is no button where the operator has to check or choose first', () => {
  const kinds = [['close-it'], ['choose-master'], ['allow-writes'], ['office']]
    .map(codes => remedyOf({ why: '', remedy: '', remedySaid: codes.map(code => ({ code, args: [] })) }, key('a'), cluster('a'))?.kind);
  assert.deepEqual(kinds, ['set-read-only', undefined, undefined, 'set-read-only']);
});

test('the dialog of the brake has the statements of the clusters whose master is down', async () => {
  const { run, page } = open('clusters', {
    'clusters-info': [...'ab'].map(cluster), 'v2/readiness': [blocked('a', ['failover-brake']), blocked('b', ['failover-brake'], 'down-blocked')],
  });
  await run();
  assert.deepEqual(affectedBy({ kind: 'release-failover-brake', subject: '', target: ['*'] }, page().states).map(one => one.cluster), [cluster('b')]);
});
