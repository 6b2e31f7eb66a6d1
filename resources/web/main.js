// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Connects the page to the browser: history, events, timers, preferences.
import { Poller, request } from './api.js';
import { Dialog } from './dialog.js';
import { byId, h, patch, rememberFocus } from './dom.js';
import { watchDragging } from './drag.js';
import { chooseLanguage, setLanguage, t } from './i18n.js';
import { renderPage } from './page.js';
import { filterQuery, parseRoute } from './routes.js';

const TYPING_PAUSE_MS = 150;
const base = new URL(document.baseURI).pathname;
const api = new URL('../api/', location.origin + base).href; // fetch() refuses a URL that has credentials
const search = /** @type {HTMLInputElement} */ (byId('search'));
const languages = /** @type {HTMLSelectElement} */ (byId('language'));
const poller = new Poller(path => request(api + path), drawSoon, Date.now);
const dialog = new Dialog((path, method) => request(api + path, method), () => poller.refresh());
let showAll = false;
/** @type {Action | undefined} */
let dragged;
let timer = 0;
let typing = 0;

/** Responses that arrive together are drawn together. */
function drawSoon() {
  timer ||= window.setTimeout(() => {
    timer = 0;
    draw();
  }, 50);
}

const currentRoute = () => parseRoute(location.pathname.slice(base.length), location.search);

function draw() {
  try {
    const route = currentRoute();
    const page = renderPage(poller, route, showAll, dragged);
    Object.assign(dialog, { user: page.user, mayAct: page.mayAct, states: page.states });
    const restoreFocus = rememberFocus();
    for (const [id, children] of Object.entries(page.regions)) patch(byId(id), children);
    restoreFocus();
    const filter = byId('main').querySelector('input');
    if (filter && !typing && filter.value !== route.args.s) filter.value = route.args.s;
    document.body.classList.toggle('stale', page.stale);
    document.title = `(${page.count}) ${document.querySelector('h1')?.textContent} · Baton`;
  } catch (error) {
    dialog.mayAct = false;
    // The previous picture must not stay as if it were current.
    for (const id of ['main', 'connection']) patch(byId(id), []);
    document.querySelector('nav .badge')?.remove();
    document.title = '(?) Baton';
    patch(byId('alert'), [h('p', t('This view cannot be shown (%1). Reload the page.', String(error)))]);
  }
  dialog.draw();
  if (!document.hidden) poller.poll();
}

/** @param {string} href */
function navigate(href) {
  history.pushState(null, '', href);
  showAll = false;
  draw();
  byId('main').focus({ preventScroll: true });
  scrollTo(0, 0);
}

/**
 * A filter is kept in the address, so that it survives a reload and can be shared.
 * @param {Event} event
 */
function onInput(event) {
  const field = /** @type {HTMLInputElement} */ (event.target);
  const start = field.dataset.filter;
  if (!start) return;
  clearTimeout(typing);
  typing = window.setTimeout(() => {
    typing = 0;
    if (field.isConnected && field.dataset.filter === start) history.replaceState(null, '', start + filterQuery(field.value));
    draw();
  }, TYPING_PAUSE_MS);
}

/** @param {MouseEvent} event */
function onClick(event) {
  const target = /** @type {Element} */ (event.target).closest('a, button');
  const action = target?.getAttribute('data-action');
  if (target && event.detail > 1 && target.closest('dialog')) {
    event.preventDefault(); // the second click of a double click may hit a button that the first has brought up
  } else if (action) {
    dialog.open(JSON.parse(action));
  } else if (target?.hasAttribute('data-show-all')) {
    showAll = true;
    draw();
  } else if (target instanceof HTMLAnchorElement && target.pathname.startsWith(base) && !(event.ctrlKey || event.metaKey || event.shiftKey)) {
    event.preventDefault();
    navigate(target.href);
  }
}

/**
 * Stores the choice, if one is given, and returns the stored one.
 * @param {string} [choice]
 */
function storedLanguage(choice) {
  try {
    if (choice) localStorage.setItem('baton-language', choice);
    return localStorage.getItem('baton-language');
  } catch {
    return choice; // the browser blocks storage
  }
}

/** @param {string} [choice] */
async function applyLanguage(choice) {
  const language = chooseLanguage([storedLanguage(choice) ?? '', ...navigator.languages]);
  try {
    await setLanguage(language, async file => {
      const response = await fetch(`${location.origin}${base}static/${file}`);
      if (!response.ok) throw new Error(`${file}: HTTP ${response.status}`);
      return response.text();
    });
    document.documentElement.lang = language;
  } finally {
    languages.value = document.documentElement.lang;
    languages.setAttribute('aria-label', t('Language'));
    search.setAttribute('aria-label', t('Search'));
    search.placeholder = t('Search');
    draw();
  }
}

watchDragging(move => {
  dragged = move;
  draw();
}, move => dialog.open(move));
document.addEventListener('click', onClick);
document.addEventListener('input', onInput);
document.addEventListener('visibilitychange', draw);
document.addEventListener('keydown', event => {
  if (event.key !== '/' || dialog.shown || event.target instanceof HTMLInputElement) return;
  event.preventDefault();
  search.focus();
  search.select();
});
search.form?.addEventListener('submit', event => {
  event.preventDefault();
  navigate(`search?s=${encodeURIComponent(search.value)}`);
});
languages.addEventListener('change', () => applyLanguage(languages.value));
window.addEventListener('popstate', draw);
window.setInterval(drawSoon, 1_000);
applyLanguage();
// Requests what the first view reads while the language's files load.
renderPage(poller, currentRoute(), showAll);
poller.poll();
