// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// One change, from its preview to its result. It knows nothing of the document.
import { ServiceError } from './api.js';
import { affectedBy, pricesOf } from './fleet.js';
import { address, clusterTitle } from './health.js';
import { t } from './i18n.js';
import { actionPath, operationOf } from './operations.js';
import { path } from './routes.js';

/** @typedef {'menu' | 'form' | 'loading' | 'destinations' | 'ready' | 'refused' | 'running' | 'unknown' | 'started' | 'done' | 'failed'} Phase */

/** @param {unknown} error */
const messageOf = error => /** @type {Error} */ (error).message;
/** @param {unknown} error */
const hasNoResult = error => !(error instanceof ServiceError) || error.status === 504;
const newRequestId = () => crypto.getRandomValues(new Uint32Array(4)).join('-');

/** @param {Action} action @param {Destination} destination @returns {Action} */
export const moveTo = (action, { operation: [kind, ...target] }) => ({ kind, target, subject: action.subject, cluster: action.cluster });

/** @param {{name: string}[]} prices */
export const namePrompt = prices => (prices.length > 1 ? t('Type the name of one of these clusters to confirm.') : t('Type %1 to confirm.', prices[0].name));

/** @param {Action} action @param {string} query */
function requestOf(action, query) {
  const start = actionPath(action, {});
  return `${start}${start?.includes('?') ? '&' : '?'}${query}`;
}

export class Change {
  /** @param {Action} action @param {(path: string, method?: string) => Promise<Reply>} send @param {() => void} onChange */
  constructor(action, send, onChange) {
    this.action = action;
    this.send = send;
    this.onChange = onChange;
    /** @type {Phase} */
    this.phase = 'loading';
    this.message = '';
    this.warning = '';
    this.hasProblems = false;
    /** A request that changes something is under way. */
    this.isBusy = false;
    /** @type {Destination[]} */
    this.destinations = [];
    /** @type {Plan | Job | Drain | undefined} */
    this.preview = undefined;
    /** @type {PlanRun | undefined} */
    this.run = undefined;
    /** @type {Job | Drain | undefined} What goes on in the service after the response, in the phase `started`. */
    this.work = undefined;
    this.isWorkCurrent = true;
    this.isFollowing = false;
    /** @type {Action | undefined} */
    this.undo = undefined;
    /** @type {string[]} The UIDs of earlier runs of the same plan. */
    this.earlier = [];
    this.requestId = '';
    /** The fields below a preview, as a query. */
    this.terms = '';
    /** @type {string | undefined} The master of its cluster when the preview was first shown. */
    this.master = undefined;
  }

  get operation() {
    return operationOf(this.action.kind);
  }

  /** What the user must type to confirm; empty for nothing. */
  get nameToType() {
    if (!this.preview || this.preview.danger === null || this.operation.preview === 'undrain') return '';
    if (this.preview.danger) return this.preview.danger.name;
    // A leader of version 0.10.0 does not say which changes are harmless.
    return this.action.cluster ? clusterTitle(this.action.cluster) : this.action.subject;
  }

  /** The clusters for which a drain needs `--allow-unprotected`. */
  get unprotected() {
    return /** @type {Drain | undefined} */ (this.preview)?.unprotected ?? [];
  }

  /** @param {Phase} phase */
  enter(phase, message = '') {
    Object.assign(this, { phase, message });
    this.onChange();
  }

  /** @returns {Promise<void>} */
  async begin() {
    const { destinations, preview } = this.operation;
    if (this.action.kind === 'menu') return this.enter('menu');
    if (destinations === undefined && !preview) return this.enter('form');
    try {
      if (destinations !== undefined) return await this.findDestinations(destinations);
      await this.show((await this.send(requestOf(this.action, 'plan=1'), 'POST')).value);
    } catch (error) {
      this.enter('refused', messageOf(error));
    }
  }

  /** @param {string} query */
  async findDestinations(query) {
    this.destinations = (await this.send(path('v2/destinations', ...this.action.target) + query)).value;
    if (!this.action.onto) return this.enter('destinations');
    const found = this.destinations.find(one => address(one.key) === this.action.onto);
    if (!found?.possible) return this.enter('refused', found?.why ?? t('%1 cannot be its master.', this.action.onto));
    this.action = moveTo(this.action, found);
    return this.begin();
  }

  /** @returns {Promise<PlanRun[]>} */
  async runs() {
    if (this.operation.preview !== 'plan') return [];
    return this.send(path('v2/plan', this.preview?.hash ?? '')).then(reply => reply.value, () => []);
  }

  /** @param {Plan | Job | Drain} preview */
  async show(preview, message = '') {
    Object.assign(this, { preview, run: undefined, master: undefined, requestId: newRequestId() });
    this.earlier = (await this.runs()).map(run => run.uid);
    this.enter('ready', message);
  }

  /**
   * Withdraws the preview if the cluster has got another master.
   * @param {ClusterState[]} states
   */
  review(states) {
    if (this.phase !== 'ready') return;
    const master = affectedBy(this.action, states).map(state => state.cluster.ClusterName).join();
    this.master ??= master;
    if (master === this.master) return;
    this.preview = undefined;
    this.enter('refused', t('The topology has changed, so this preview is withdrawn. Nothing was done.'));
  }

  /** Asks how far the confirmed change has got. */
  async follow() {
    if (this.isFollowing || !['running', 'started'].includes(this.phase)) return;
    this.isFollowing = true;
    await (this.work ? this.followWork(this.work) : this.followPlan());
    this.isFollowing = false;
  }

  /** @param {Job | Drain} work */
  async followWork(work) {
    /** @type {(Job | Drain)[]} */
    const all = await this.send('tasks' in work ? path('v2/job', work.id) : 'v2/drains').then(reply => [reply.value].flat(), () => []);
    const found = all.find(one => one.id === work.id);
    Object.assign(this, { work: found ?? work, isWorkCurrent: Boolean(found) });
    this.onChange();
  }

  async followPlan() {
    const run = (await this.runs()).find(one => !this.earlier.includes(one.uid));
    if (run && !this.run?.ended) this.run = run; // responses may overtake each other
    this.onChange();
  }

  /**
   * Does nothing unless the change waits for it, so a second click is harmless.
   * @param {Record<string, string>} values those of the form @param {ClusterState[]} [states]
   */
  async confirm({ name: typed = '', ...values }, states = []) {
    if (this.isBusy || !['form', 'ready', 'unknown'].includes(this.phase)) return;
    const prices = this.phase === 'form' ? pricesOf(this.action, states) : [];
    if (prices.length && !prices.some(one => one.name === typed.trim())) return this.enter('form', namePrompt(prices));
    if (this.phase === 'ready') {
      if (this.unprotected.length && !values.unprotected) return this.enter('ready', t('Tick the box to accept that.'));
      if (this.nameToType && typed.trim() !== this.nameToType) return this.enter('ready', t('Type %1 to confirm.', this.nameToType));
      this.terms = (this.operation.fields ?? []).map(({ name }) => `&${name}=${encodeURIComponent(values[name] ?? '')}`).join('')
        + (values.unprotected ? '&allow-unprotected=1' : '');
    }
    this.isBusy = true;
    await (this.phase === 'form' ? this.submit(values) : this.carryOut());
    this.isBusy = false;
    this.onChange();
  }

  /** @param {Record<string, string>} values */
  async submit(values) {
    const target = actionPath(this.action, values);
    if (!target) return this.enter('form', t('Fill in every field with words.'));
    this.enter('form');
    try {
      const { message = '', warning = '' } = await this.send(target, 'POST');
      this.warning = warning;
      this.enter('done', message);
    } catch (error) {
      this.enter('form', hasNoResult(error) ? t('No response from Baton. The change may have been made: check before you retry.') : messageOf(error));
    }
  }

  async carryOut() {
    this.enter('running');
    try {
      const { value, message = '', reason } = await this.send(requestOf(this.action, `confirm=${this.preview?.hash ?? ''}&id=${this.requestId}${this.terms}`), 'POST');
      this.hasProblems = Boolean(reason?.args.length);
      if (this.operation.preview !== 'plan') {
        this.work = value;
        return this.enter('started');
      }
      await Promise.all([this.followPlan(), this.findUndo()]);
      this.enter('done', message);
    } catch (error) {
      const { status, details } = /** @type {ServiceError} */ (error);
      if (status === 409 && details) return this.show(/** @type {Plan} */ (details), t('The topology has changed, and nothing was done. This is the new plan.'));
      await this.followPlan();
      if (hasNoResult(error)) this.enter('unknown', t('No response from Baton. Repeat the request to get its result; it is not carried out twice.'));
      else this.enter('failed', messageOf(error));
    }
  }

  async findUndo() {
    const { opposite } = this.operation;
    const { failed, moves, stages } = /** @type {Plan} */ (this.preview);
    if (opposite && stages.length) this.undo = { ...this.action, kind: opposite };
    if (['undo', 'rebuild'].includes(this.action.kind) || !moves?.length) return;
    const { host, port } = failed ?? moves[0].server;
    const undo = { ...this.action, kind: 'undo', target: [host, port] };
    this.undo = await this.send(requestOf(undo, 'plan=1'), 'POST').then(() => undo, () => undefined);
  }
}
