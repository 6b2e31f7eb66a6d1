// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import js from '@eslint/js';

export default [js.configs.recommended, {
  rules: {
    'no-undef': 'off', // tsc checks this, and knows the browser's globals
    'eqeqeq': 'error',
    'prefer-const': 'error',
    'no-var': 'error',
    'max-lines-per-function': ['error', 45],
    'no-restricted-properties': ['error', { property: 'innerHTML' }, { property: 'outerHTML' }, { property: 'insertAdjacentHTML' }],
  },
}];
