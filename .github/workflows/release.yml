# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
env:
  BATON_MAINTAINER: ${{ vars.BATON_MAINTAINER }}
jobs:
  packages:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
        debian: [bookworm, trixie]
    runs-on: ${{ matrix.runner }}
    container: buildpack-deps:${{ matrix.debian }}
    steps:
      - uses: actions/checkout@v4
      - run: ./dev package
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.debian }}-${{ runner.arch }}
          path: build/packages/release/
          if-no-files-found: error
  image:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v4
      - run: ./dev package --image
      - uses: actions/upload-artifact@v4
        with:
          name: image-${{ runner.arch }}
          path: build/packages/image/
          if-no-files-found: error
