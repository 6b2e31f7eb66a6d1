// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// The lag of a cluster's replicas over time, in one chart.
import { h } from './dom.js';
import { clockText, durationText, t } from './i18n.js';
import { note, pending, section } from './parts.js';
import { path } from './routes.js';

const MINUTE_MS = 60_000;
const SHORTEST_SPAN_MS = 10 * MINUTE_MS;
const LAG_STEPS_S = [1, 2, 5, 10, 20, 60, 120, 300, 600, 1_800, 3_600, 7_200, 21_600];
const TIME_STEPS_MS = [2, 5, 10, 15, 30, 60].map(minutes => minutes * MINUTE_MS);

/** @param {number} range @param {number[]} steps @param {number} most */
const stepFor = (range, steps, most) => steps.find(step => range <= step * most) ?? steps[steps.length - 1];
/** @param {number} share */
const percent = share => Number((100 * share).toFixed(2));
/** @param {Curve} curve */
const peakOf = curve => Math.max(...curve.lagSeconds.map(Number));

/**
 * Positions are percentages, from the top left. All curves end now, and a missing value leaves a gap.
 * @param {Curve[]} curves @param {number} periodMs @param {number} now
 */
export function layOut(curves, periodMs, now) {
  const span = Math.max(SHORTEST_SPAN_MS, ...curves.map(curve => curve.lagSeconds.length * periodMs));
  const peak = Math.max(2, ...curves.map(peakOf));
  const [lagStep, timeStep] = [stepFor(peak, LAG_STEPS_S, 4), stepFor(span, TIME_STEPS_MS, 6)];
  const count = Math.ceil(peak / lagStep);
  /** @param {number} ago */
  const x = ago => percent(1 - ago / span);
  /** @param {number} seconds */
  const y = seconds => percent(1 - seconds / (count * lagStep));
  const ages = Array.from({ length: Math.floor((span - now % timeStep) / timeStep) + 1 }, (_, index) => now % timeStep + index * timeStep);
  return {
    lags: Array.from({ length: count + 1 }, (_, index) => ({ seconds: index * lagStep, y: y(index * lagStep) })),
    times: ages.map(ago => ({ time: now - ago, x: x(ago) })),
    paths: curves.map(({ lagSeconds }) => lagSeconds.map((value, index) => {
      if (value === null) return '';
      const ago = (lagSeconds.length - 1 - index) * periodMs;
      return `${typeof lagSeconds[index - 1] === 'number' ? '' : `M${x(ago + periodMs)} ${y(value)}`}L${x(ago)} ${y(value)}`;
    }).join('')),
  };
}

/** @param {ReturnType<typeof layOut>} layout */
const chart = ({ lags, times, paths }) => h('svg', [
  ...lags.flatMap(({ seconds, y }) => [
    h('line', [], { x1: '0', x2: '100%', y1: `${y}%`, y2: `${y}%` }),
    h('text.lag-axis', durationText(seconds * 1_000), { x: '-6', y: `${y}%`, dy: '4' }),
  ]),
  ...times.flatMap(({ time, x }) => [
    h('line', [], { x1: `${x}%`, x2: `${x}%`, y1: '0', y2: '100%' }),
    h('text.time-axis', clockText(time), { x: `${x}%`, y: '100%', dy: '16' }),
  ]),
  h('svg', paths.map((d, index) => h(`path.series${index}`, [], { d })), { viewBox: '0 0 100 100', preserveAspectRatio: 'none' }),
], { 'role': 'img', 'aria-label': t('Lag over time') });

/** @param {Curve} curve @param {number} index */
const legendEntry = (curve, index) => h('li', [
  h('svg', h(`path.series${index}`, [], { d: 'M0 5H24' }), { 'width': '24', 'height': '10', 'aria-hidden': 'true' }),
  ` ${curve.server} `,
  h('span.muted', t('peak %1', durationText(peakOf(curve) * 1_000))),
]);

/** @param {Context} context @param {string} cluster */
export function lagSection({ read, now }, cluster) {
  /** @type {Resource<{periodMs: number, servers: number, curves?: Curve[]}>} */
  const resource = read(path('v2/curves', cluster));
  if (!resource.value) return section(t('Lag over time'), pending(resource));
  const { periodMs, servers, curves: all = [] } = resource.value;
  const curves = all.filter(curve => curve.lagSeconds.some(value => value !== null));
  // The values carry no time, so those of an old response would be drawn as if they were new.
  if (!curves.length || !resource.fresh) return section(t('Lag over time'), note(t('There are no current measurements.')));
  if (!curves.some(peakOf)) return section(t('Lag over time'), note(t('No lag was measured.')));
  return section(t('Lag over time'), h('div.chart', [
    h('div.plot', chart(layOut(curves, periodMs, now))),
    h('ul.row', curves.map(legendEntry)),
    servers > all.length && note(t('These are the %1 replicas with the highest lag.', curves.length)),
  ]));
}
