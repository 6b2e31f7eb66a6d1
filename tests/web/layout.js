// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Runs in the browser, and finds text that cannot be read.

const SLACK_PX = 1.5;
const LONGEST_WORD = 30; // a GTID set or a hash has to wrap somewhere

/** @param {Node} node @param {number} start @param {number} end */
function linesOf(node, start, end) {
  const range = document.createRange();
  range.setStart(node, start);
  range.setEnd(node, end);
  return [...range.getClientRects()].filter(box => box.width > 0);
}

/** @param {Element | null} element @returns {HTMLElement[]} it, and the blocks around it */
const blocksAround = element => (!element || element === document.body ? [] : [
  ...element instanceof HTMLElement && !['inline', 'contents'].includes(getComputedStyle(element).display) ? [element] : [],
  ...blocksAround(element.parentElement),
]);

/** @param {DOMRect} line @param {HTMLElement} block */
function leaves(line, block) {
  const { left, right, top, bottom } = block.getBoundingClientRect();
  const middle = (line.top + line.bottom) / 2;
  return line.left < left - SLACK_PX || line.right > right + SLACK_PX || (getComputedStyle(block).overflowY !== 'auto' && (middle < top || middle > bottom));
}

/** @param {DOMRect} one @param {DOMRect} other */
const overlap = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > SLACK_PX
  && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > Math.min(one.height, other.height) / 3;

/** Of the open dialog, or else of the page. What a user reaches by scrolling down is not cut off. */
export function layoutFaults() {
  const walker = document.createTreeWalker(document.querySelector('dialog') ?? document.body, NodeFilter.SHOW_TEXT);
  const faults = [];
  /** @type {{line: DOMRect, text: string}[]} */
  const seen = [];
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    const text = node.nodeValue ?? '';
    if (!text.trim() || !node.parentElement?.checkVisibility()) continue;
    for (const { 0: word, index } of text.matchAll(/\w+([.:]\w+)*/g)) {
      if (word.length <= LONGEST_WORD && new Set(linesOf(node, index, index + word.length).map(box => box.top)).size > 1) faults.push(`wraps inside a word: ${word}`);
    }
    const blocks = blocksAround(node.parentElement);
    const scroller = blocks.findIndex(block => getComputedStyle(block).overflowY === 'auto');
    for (const line of linesOf(node, 0, text.length)) {
      if (blocks.slice(0, scroller + 1 || undefined).some(block => leaves(line, block))) faults.push(`is cut off: ${text}`);
      if (scroller >= 0 && !overlap(line, blocks[scroller].getBoundingClientRect())) continue;
      faults.push(...seen.filter(other => overlap(line, other.line)).map(other => `overlaps: ${text} and ${other.text}`));
      seen.push({ line, text });
    }
  }
  return faults;
}
