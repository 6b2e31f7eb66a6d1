// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// Maps orchestrator's paths below /web/ to views. Links are relative to /web/, which is the document's base.

/** The first pattern that matches wins; `?` marks an optional segment. */
const ROUTES = [
  ['clusters', 'clusters'],
  ['clusters-analysis', 'problems'],
  ['cluster/alias/:alias', 'cluster'],
  ['cluster/instance/:host/:port', 'cluster'],
  ['cluster/:cluster', 'cluster'],
  ['cluster-pools/:cluster', 'pools'],
  ['search/?s', 'search'],
  ['audit/instance/:host/:port/?page', 'audit'],
  ['audit/?page', 'audit'],
  ['audit-recovery/id/:id', 'recovery'],
  ['audit-recovery/uid/:uid', 'recovery'],
  ['audit-recovery-steps/:uid', 'recovery'],
  ['audit-recovery/cluster/:cluster/?page', 'recoveries'],
  ['audit-recovery/alias/:alias/?page', 'recoveries'],
  ['audit-recovery/?page', 'recoveries'],
  ['audit-failure-detection/id/:id', 'detections'],
  ['audit-failure-detection/alias/:alias/?page', 'detections'],
  ['audit-failure-detection/?page', 'detections'],
];

/** @param {string} segment */
function decode(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment; // a literal %
  }
}

/** @param {string} relativePath @param {string} [query] @returns {Route} */
export function parseRoute(relativePath, query = '') {
  const segments = relativePath.replace(/\/$/, '').split('/').map(decode);
  for (const [pattern, view] of ROUTES) {
    const parts = pattern.split('/');
    /** @type {Record<string, string>} */
    const args = { s: new URLSearchParams(query).get('s') ?? '' };
    const matches = segments.length <= parts.length && parts.every((part, index) => {
      if (index >= segments.length) return part[0] === '?';
      if (!':?'.includes(part[0])) return part === segments[index];
      args[part.slice(1)] = segments[index];
      return true;
    });
    if (matches) return { view, args };
  }
  return { view: 'status', args: {} };
}

/**
 * Appends encoded segments.
 * @param {string} start @param {(string | number)[]} values
 */
export const path = (start, ...values) => [start, ...values.map(value => encodeURIComponent(value).replaceAll('%3A', ':'))].join('/');

/** @param {string} text */
export const filterQuery = text => text && `?s=${encodeURIComponent(text)}`;

/** @param {Route} route */
export const pageOf = route => (/^\d{1,9}$/.test(route.args.page ?? '') ? Number(route.args.page) : 0);
