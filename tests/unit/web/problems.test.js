// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import assert from 'node:assert/strict';
import test from 'node:test';
import { affectedBy } from '../../../resources/web/fleet.js';
import { actionPath, advisedAction } from '../../../resources/web/operations.js';
import { assessment, cluster, command, problem, server, wording } from './fixtures.js';
import { open } from './service.js';

test('every view counts the problems of the service, and shows them with their next steps', async () => {
  const blocked = problem('a', 'failed', {
    consequences: [wording('Writes fail.')], action: wording('Start it.'), commands: [command('resume', { cluster: 'a' })],
    riskyCommand: command('failover', { options: { 'accept-loss': '' } }), price: wording('It loses rows.'),
  });
  const responses = { 'v2/assessments': [assessment('a', blocked, problem('b', 'warning'))], 'v2/failover-brake': { engaged: true, waiting: [] } };
  for (const path of ['clusters', 'cluster/other', 'audit-recovery', 'status']) {
    const { run, page } = open(path, responses);
    await run();
    assert.equal(page().count, '2');
  }
  for (const path of ['clusters-analysis', 'cluster/a:3306']) {
    assert.match(await open(path, responses).run(), /"Failed".*a is ill.*Writes fail.*Next: Start it.*"Resume failover".*accept the loss.*It loses rows.*b is ill/);
  }
});

test('an advised command becomes the same request as on the command line', () => {
  /** @type {[AdvisedCommand, string][]} */
  const rows = [
    [command('failover', { cluster: 'a' }), 'recover/a/3306?accept-loss=0'],
    [command('failover', { options: { 'accept-loss': '' } }), 'recover/a/3306'],
    [command('rejoin', { server: 'b:3306', options: { to: 'a:3306' } }), 'rejoin/b/3306?below=a%3A3306'],
    [command('resume-job', { options: { job: '7' } }), 'resume-job/7'],
    [command('enable-global-recoveries'), 'enable-global-recoveries'],
    [command('ack-cluster-recoveries', { cluster: 'a' }), 'ack-recovery/cluster/alias/a?comment=seen'],
  ];
  for (const [advised, path] of rows) assert.equal(actionPath(advisedAction(advised, problem('a', 'failed'), cluster('a')), { comment: 'seen' }), path);
});

test('a failover that has lost transactions is not called a success', async () => {
  const recovery = {
    UID: 'u', IsSuccessful: true, Acknowledged: true, RecoveryStartTimestamp: '', RecoveryEndTimestamp: 'now', LostReplicas: [],
    AnalysisEntry: { ClusterDetails: cluster('a'), AnalyzedInstanceKey: server('a', '').Key },
  };
  /** @type {[unknown, string][]} */
  const rows = [
    [{ steps: [], plan: { knownLoss: 32 } }, 'Transactions lost: 32'], [{ steps: [], plan: { knownLoss: 0, unknownLoss: 'no proof' } }, 'may be lost'],
    [new Error('down'), 'Not fully checked'], [{ steps: [], plan: { knownLoss: 0, unknownLoss: '' } }, 'Succeeded'],
  ];
  for (const [dossier, text] of rows) {
    const shown = await open('audit-recovery', { 'audit-recovery': [recovery], 'v2/recovery/u': dossier }).run();
    assert.deepEqual(shown.match(/Succeeded|Transactions lost: 32|may be lost|Not fully checked/g), [text]);
  }
});

test('a downtime is not counted, and stale data never count as no problem', async () => {
  const { run, page, sleep } = open('clusters-analysis', { downtimed: [server('b', 'a', { IsDowntimed: true })] });
  assert.match(await run(), /"End downtime"/);
  assert.equal(page().count, '0');
  sleep();
  assert.equal(page().count, '?');
});

test('the dialog of the brake has the problems of the clusters whose master is down', async () => {
  const { run, page } = open('clusters', {
    'clusters-info': [...'ab'].map(cluster), 'v2/assessments': [assessment('a', problem('a', 'not-ready')), assessment('b', problem('b', 'failed'))],
  });
  await run();
  assert.deepEqual(affectedBy({ kind: 'release-failover-brake', subject: '', target: ['*'] }, page().states).map(one => one.cluster), [cluster('b')]);
});
