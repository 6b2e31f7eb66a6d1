// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Views return plain values, which patch() applies to the document. Strings only ever become text nodes.

const SVG = 'http://www.w3.org/2000/svg';

/**
 * An absent child keeps its position as empty text, so that its siblings keep their elements.
 * @param {string} selector `tag.class.class`
 * @param {Child | Child[]} [children]
 * @param {Record<string, string>} [attributes]
 * @returns {Markup}
 */
export function h(selector, children = [], attributes = {}) {
  const [tag, ...classes] = selector.split('.');
  return {
    tag,
    attributes: classes.length ? { class: classes.join(' '), ...attributes } : attributes,
    children: [children].flat().map(child => child || ''),
  };
}

/** @param {Element} element @param {Record<string, string>} attributes */
function setAttributes(element, attributes) {
  for (const name of element.getAttributeNames()) {
    if (!(name in attributes) && name !== 'open') element.removeAttribute(name); // the user opens <details>
  }
  for (const [name, value] of Object.entries(attributes)) {
    if (element.getAttribute(name) !== value) element.setAttribute(name, value);
  }
}

/**
 * Changes only what differs, so that focus, selection and scroll position survive an update.
 * @param {Element} parent @param {Child[]} children
 */
export function patch(parent, children) {
  const existing = [...parent.childNodes];
  children.forEach((given, index) => {
    const child = given || '';
    let node = existing[index];
    if (node?.nodeName.toLowerCase() !== (typeof child === 'string' ? '#text' : child.tag)) {
      node = typeof child === 'string' ? document.createTextNode('') : document.createElementNS(child.tag === 'svg' ? SVG : parent.namespaceURI, child.tag);
      if (existing[index]) existing[index].replaceWith(node);
      else parent.append(node);
    }
    if (typeof child !== 'string') {
      setAttributes(/** @type {Element} */ (node), child.attributes);
      patch(/** @type {Element} */ (node), child.children);
    } else if (node.nodeValue !== child) {
      node.nodeValue = child;
    }
  });
  for (const node of existing.slice(children.length)) node.remove();
}

/**
 * What a link or a button does, and in which part of the page.
 * @param {Element | null} element
 */
function purposeOf(element) {
  const action = JSON.parse(element?.getAttribute('data-action') ?? 'null');
  const purpose = action ? `${action.kind} ${action.target}` : element?.getAttribute('href');
  return purpose && `${element?.closest('[data-scope]')?.getAttribute('data-scope')} ${purpose}`;
}

/**
 * patch() may give a focused element to another server. The function that is returned puts the focus
 * on the control with the same purpose, or on none if that is gone.
 */
export function rememberFocus() {
  const purpose = purposeOf(document.activeElement);
  return () => {
    if (!purpose || purposeOf(document.activeElement) === purpose) return;
    const same = [...document.querySelectorAll('a'), ...document.querySelectorAll('button')].find(one => purposeOf(one) === purpose);
    (same ?? byId('main')).focus({ preventScroll: true });
  };
}

/** @param {string} id */
export const byId = id => /** @type {HTMLElement} */ (document.getElementById(id));
