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
  # The scenarios use the proxysql and the mariadbd that they find on the PATH.
  full-run-with-proxysql:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: proxysql/proxysql:latest
      options: --init --privileged --shm-size=6g
    steps:
      # The image has no git, so the first checkout is a source archive. The build installs git for the second one.
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: ./dev build
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      # The runner's user owns the checkout. raft-upgrade and install read its history.
      - run: git config --global --add safe.directory '*'
      # Without the table, no suite is skipped because it has passed before.
      - run: rm tests/passed.tsv && ./dev test --full
  # The full run always has the same seeds.
  simulation-with-new-seeds:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      image: buildpack-deps:bookworm
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: ./dev year --in-memory --acts 100000
  # MariaDB's image is Ubuntu, where Baton cannot be built.
  archive:
    runs-on: ubuntu-24.04
    container: buildpack-deps:bookworm
    steps:
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: ./dev package --archive
      - uses: actions/upload-artifact@v4
        with:
          name: archive
          path: build/packages/server/*.tar.gz
  mariadb-12:
    needs: archive
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      image: mariadb:12.3
      options: --init --privileged --shm-size=6g
    env:
      PYTHONPATH: tests
      BATON_BIN: /usr/local/bin/baton
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          name: archive
      - run: tar -xzf baton-*.tar.gz -C /usr/local --strip-components=1 --no-overwrite-dir
      - run: apt-get update && apt-get install --yes python3-pymysql python3-cryptography python3-jsonschema iproute2 curl jq sqlite3
      - run: python3 -m system --flavor mariadb --baton "$BATON_BIN"
      - run: python3 -m system --fleet --flavor mariadb --baton "$BATON_BIN"
      - run: python3 tests/compat/run.py --backend mariadb --baton "$BATON_BIN"
  docker:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - run: ./dev test --lane docker --require all
