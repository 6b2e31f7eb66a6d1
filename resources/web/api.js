// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Polls what the current view reads. Unlike the feed, these requests are compressed, pass any
// authenticating proxy, and are forwarded to the leader by a raft follower.
import { serviceText, t } from './i18n.js';

const TIMEOUT_MS = 10_000;
const CHANGE_TIMEOUT_MS = 130_000; // the service responds with 504 after two minutes
const PAUSE_MS = 2_000;
const LONGEST_PAUSE_MS = 7_000;
const CHARACTERS_PER_MS = 1_000; // large responses are requested less often
export const STALE_AFTER_MS = 15_000;

/** The service itself has responded with an error. */
export class ServiceError extends Error {
  /** @param {string} message @param {number} [status] @param {unknown} [details] */
  constructor(message, status = 0, details = undefined) {
    super(message);
    this.status = status;
    this.details = details;
  }
}

/** @param {string} url @param {string} [method] @returns {Promise<Reply>} */
export async function request(url, method = 'GET') {
  const abort = new AbortController();
  setTimeout(() => abort.abort(), method === 'GET' ? TIMEOUT_MS : CHANGE_TIMEOUT_MS);
  let response, text, body;
  try {
    response = await fetch(url, { method, cache: 'no-store', redirect: 'manual', signal: abort.signal });
    text = await response.text();
  } catch {
    throw new Error(t('No connection to Baton.'));
  }
  if (response.status === 401 || response.type === 'opaqueredirect') throw new ServiceError(t('Reload the page to log in again.'));
  try {
    body = JSON.parse(text);
  } catch {
    body = undefined; // a proxy's error page or login form
  }
  if (body?.Code === 'ERROR') throw new ServiceError(serviceText(body.Message, body.MessagePhrase), response.status, body.Details);
  if (!response.ok || body === undefined) throw new Error(t('Unexpected response (HTTP %1).', response.status));
  return {
    value: (body?.Code === 'OK' ? body.Details : body) ?? [], // some empty lists are null
    size: text.length,
    message: body?.Message,
    reason: body?.Reason,
    warning: response.headers.get('Warning')?.split('"')[1],
  };
}

/** @typedef {{value?: unknown, error?: string, loadedAt: number, endedAt: number, pause: number, busy: boolean, used: boolean}} Entry */

/** Each path is polled independently: a backend that hangs does not hold up the topology. */
export class Poller {
  /** @param {(path: string) => ReturnType<typeof request>} load @param {() => void} onChange @param {() => number} now */
  constructor(load, onChange, now) {
    this.load = load;
    this.onChange = onChange;
    this.now = now;
    /** @type {Map<string, Entry>} */
    this.entries = new Map();
  }

  /** @param {string} path @returns {Resource<unknown>} */
  read(path) {
    const entry = this.entries.get(path) ?? { loadedAt: 0, endedAt: 0, pause: 0, busy: false, used: true };
    this.entries.set(path, entry);
    entry.used = true;
    return { value: entry.value, error: entry.error, fresh: this.isFresh(entry) };
  }

  /** @param {Entry} entry */
  isFresh(entry) {
    return entry.value !== undefined && entry.error === undefined && Math.abs(this.now() - entry.loadedAt) < STALE_AFTER_MS;
  }

  /**
   * The oldest response that is shown but no longer current.
   * @returns {Entry | undefined}
   */
  stalest() {
    return [...this.entries.values()].filter(entry => entry.used && entry.value !== undefined && !this.isFresh(entry))
      .sort((a, b) => a.loadedAt - b.loadedAt)[0];
  }

  /** Whether all that the last view showed is still current. */
  isCurrent() {
    return [...this.entries.values()].every(entry => entry.value === undefined || this.isFresh(entry));
  }

  /** Drops what was not read since the last call, and requests what is due. */
  poll() {
    for (const [path, entry] of this.entries) {
      if (!entry.used) this.entries.delete(path);
      else if (!entry.busy && Math.abs(this.now() - entry.endedAt) >= entry.pause) this.update(path, entry);
      entry.used = false;
    }
  }

  refresh() {
    for (const entry of this.entries.values()) entry.pause = 0;
    this.onChange();
  }

  /** @param {string} path @param {Entry} entry */
  async update(path, entry) {
    const loadedAt = this.now(); // the device may sleep before the response is handled
    entry.busy = true;
    try {
      const { value, size } = await this.load(path);
      Object.assign(entry, { value, error: undefined, loadedAt, pause: Math.min(PAUSE_MS + size / CHARACTERS_PER_MS, LONGEST_PAUSE_MS) });
    } catch (error) {
      Object.assign(entry, { error: /** @type {Error} */ (error).message, pause: PAUSE_MS });
    }
    Object.assign(entry, { busy: false, endedAt: this.now() });
    this.onChange();
  }
}
