// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

/**
 * Prints results in the form that ./dev test counts.
 * @param {AsyncIterable<{type: string, data: any}>} events
 */
export default async function* report(events) {
  for await (const { type, data } of events) {
    if (type === 'test:pass') yield `case web: ${data.name}: passed\n`;
    if (type === 'test:fail') yield `${data.details.error.cause?.stack ?? data.details.error}\ncase web: ${data.name}: FAILED\n`;
    if (type === 'test:stderr') yield data.message;
  }
}
