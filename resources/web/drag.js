// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Dragging a server onto another with the mouse. On a touch screen the same gesture scrolls, and the server's menu has the moves.

const THRESHOLD_PX = 6;

/** @param {Element | null} element @returns {Action | undefined} */
const moveOf = element => JSON.parse(element?.closest('[data-move]')?.getAttribute('data-move') ?? 'null') ?? undefined;

/**
 * @param {(move: Action | undefined) => void} onDrag when a drag begins, and with `undefined` when it ends
 * @param {(move: Action) => void} onDrop
 */
export function watchDragging(onDrag, onDrop) {
  /** @type {{move: Action, x: number, y: number, label?: HTMLElement} | undefined} */
  let held;
  let wasDragged = false;

  function release() {
    held?.label?.remove();
    if (held?.label) onDrag(undefined);
    held = undefined;
  }

  document.addEventListener('pointerdown', event => {
    const target = /** @type {Element} */ (event.target);
    const move = event.pointerType !== 'touch' && event.button === 0 && !target.closest('button, code') && moveOf(target);
    held = move ? { move, x: event.clientX, y: event.clientY } : undefined;
    wasDragged = false;
  });
  document.addEventListener('pointermove', ({ clientX, clientY }) => {
    if (!held || (!held.label && Math.hypot(clientX - held.x, clientY - held.y) < THRESHOLD_PX)) return;
    if (!held.label) {
      held.label = Object.assign(document.body.appendChild(document.createElement('div')), { className: 'dragged', textContent: held.move.subject });
      wasDragged = true;
      onDrag(held.move);
    }
    held.label.style.translate = `${clientX}px ${clientY}px`;
  });
  document.addEventListener('pointerup', ({ clientX, clientY }) => {
    const move = held?.label && held.move;
    const onto = moveOf(document.elementFromPoint(clientX, clientY))?.subject;
    release();
    if (move && onto && onto !== move.subject) onDrop({ ...move, onto });
  });
  document.addEventListener('pointercancel', release);
  document.addEventListener('keydown', event => event.key === 'Escape' && release());
  document.addEventListener('dragstart', event => held && event.preventDefault()); // the browser would drag the card's link
  document.addEventListener('click', event => {
    if (!wasDragged || event.detail === 0) return;
    event.preventDefault();
    event.stopPropagation();
  }, { capture: true });
}
