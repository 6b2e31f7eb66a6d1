# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
name: test
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        debian: [12, 13]
    container:
      # The image has git and curl, which the actions need.
      image: buildpack-deps:${{ matrix.debian == 12 && 'bookworm' || 'trixie' }}
      options: --init --privileged --shm-size=6g
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - uses: actions/cache@v4
        with:
          path: ~/.cache/ccache
          key: ccache-${{ matrix.debian }}-${{ github.sha }}
          restore-keys: ccache-${{ matrix.debian }}-
      - if: matrix.debian == 12
        run: ./dev lint --only-tidy
      - run: ./dev test
