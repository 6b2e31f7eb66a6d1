// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import { setImmediate } from 'node:timers/promises';
import { Poller, STALE_AFTER_MS } from '../../../resources/web/api.js';
import { renderPage } from '../../../resources/web/page.js';
import { parseRoute } from '../../../resources/web/routes.js';
import { assessment, cluster, readiness, server } from './fixtures.js';

export const SOURCES = {
  'health': { Hostname: 'node', IsActiveNode: true, ActiveNode: { Hostname: 'node' }, RaftLeader: '' },
  'clusters-info': [cluster('a')], 'downtimed': [], 'v2/assessments': [assessment('a')],
};

/**
 * A page on a service in memory, in virtual time.
 * @param {string} path @param {Record<string, unknown>} [changes]
 */
export function open(path, changes) {
  /** @type {Record<string, unknown>} */
  const responses = {
    ...SOURCES, 'v2/caller': { mayWrite: true, node: {} }, 'cluster/a:3306': [server('a', ''), server('b', 'a')], 'v2/readiness/a:3306': [readiness()], ...changes,
  };
  let now = 1_000_000;
  const poller = new Poller(async whole => {
    const asked = whole.replace('?cached=1', '');
    if (responses[asked] instanceof Error) throw responses[asked];
    return { value: await responses[asked] ?? [], size: 0 };
  }, () => {}, () => now);
  const [start, query] = path.split('?');
  const page = () => renderPage(poller, parseRoute(start, query), false);
  const render = () => JSON.stringify(page().regions);
  async function run() {
    for (const end = now + STALE_AFTER_MS; now < end; now += 1_000) {
      render();
      poller.poll();
      await setImmediate();
    }
    return render();
  }
  return { responses, poller, page, render, run, sleep: () => (now += 3_600_000) };
}
