# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
name: nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  in-container:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        include:
          # The scenarios use the proxysql and the mariadbd that they find on the PATH.
          - name: the full run, with a real ProxySQL
            image: proxysql/proxysql:latest
            lanes: --full
          - name: MariaDB 12
            image: mariadb:12.3
            lanes: --lane system-mariadb --lane fleet --lane compat-mariadb
    container:
      image: ${{ matrix.image }}
      options: --init --privileged --shm-size=6g
    steps:
      # The images have no git, so the first checkout is a source archive. The build installs git for the second one.
      - uses: actions/checkout@v4
      - run: ./dev build
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: mamba-org/setup-micromamba@v2
      - run: ./dev test ${{ matrix.lanes }}
  docker:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - run: ./dev test --lane docker --require all
