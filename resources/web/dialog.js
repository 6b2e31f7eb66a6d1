// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The one dialog through which the page changes anything.
import { Change } from './change.js';
import { changeView } from './changeview.js';
import { patch, rememberFocus } from './dom.js';

const FOLLOW_EVERY_MS = 400;

export class Dialog {
  /** @param {Change['send']} send @param {() => void} onSent after each request for a change */
  constructor(send, onSent) {
    this.send = send;
    this.onSent = onSent;
    this.user = '';
    this.mayAct = false;
    /** @type {ClusterState[]} */
    this.states = [];
    /** @type {{change: Change, element: HTMLDialogElement, drawn: string, restoreFocus: () => void, timer: number} | undefined} */
    this.shown = undefined;
  }

  /** @param {Action} action */
  open(action) {
    if (!this.mayAct || this.shown?.change.isBusy) return;
    this.close();
    const element = document.body.appendChild(document.createElement('dialog'));
    const change = new Change(action, this.send, () => this.draw());
    this.shown = { change, element, drawn: '', restoreFocus: rememberFocus(), timer: window.setInterval(() => change.follow(), FOLLOW_EVERY_MS) };
    element.addEventListener('submit', event => this.submit(event, change));
    // A change that runs goes on in the service.
    for (const type of ['reset', 'cancel', 'close']) element.addEventListener(type, () => this.shown?.element === element && this.close());
    element.showModal();
    this.draw();
    change.begin();
  }

  close() {
    clearInterval(this.shown?.timer);
    this.shown?.element.close();
    this.shown?.element.remove();
    this.shown?.restoreFocus();
    this.shown = undefined;
  }

  /** @param {SubmitEvent} event @param {Change} change */
  async submit(event, change) {
    event.preventDefault();
    if (!this.mayAct && change.phase !== 'unknown') return;
    const form = new FormData(/** @type {HTMLFormElement} */ (event.target));
    await change.confirm(Object.fromEntries([...form].map(([name, value]) => [name, String(value)])), this.states);
    this.onSent();
  }

  draw() {
    if (!this.shown) return;
    if (this.mayAct) this.shown.change.review(this.states);
    const { change, element, drawn } = this.shown;
    const view = `${change.phase} ${change.preview?.hash}`;
    if (view !== drawn) element.replaceChildren();
    element.setAttribute('aria-label', change.operation.title);
    patch(element, [changeView(change, this.user, this.mayAct, this.states)]);
    this.shown.drawn = view;
    // Not a button: a key that is still held must confirm nothing. A field can appear later, when the change becomes risky.
    const title = element.querySelector('h2');
    if (view !== drawn || document.activeElement === title) (element.querySelector('input') ?? title)?.focus({ preventScroll: true });
  }
}
