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
      # Debian offers the sources of the bundled libraries only in their current versions.
      - run: apt-get update && DEBIAN_FRONTEND=noninteractive apt-get upgrade --yes
      - uses: mamba-org/setup-micromamba@v2
      - run: ./dev package
      - uses: actions/upload-artifact@v4
        with:
          name: packages-${{ matrix.debian }}-${{ runner.arch }}
          # Only the console depends on the release that has built it.
          path: build/packages/release/${{ matrix.debian == 'bookworm' && 'baton*' || 'baton-console_*' }}
          if-no-files-found: error
  image:
    strategy:
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v4
      - run: ./dev package --image
      - name: List the libraries of the image
        run: |
          docker run --rm "$(docker images --quiet baton)" cat /usr/share/doc/baton/licenses/README \
            >"build/packages/image/baton-image-libraries-$(uname -m).txt"
      - uses: actions/upload-artifact@v4
        with:
          name: image-${{ runner.arch }}
          path: build/packages/image/baton*
          if-no-files-found: error
  sources:
    needs: [packages, image]
    runs-on: ubuntu-24.04
    container: buildpack-deps:bookworm
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          path: downloads
          merge-multiple: true
      - run: ./dev package --sources downloads/baton-[0-9]*.tar.gz downloads/baton-image-libraries-*.txt
      - uses: actions/upload-artifact@v4
        with:
          name: sources
          path: build/packages/sources/baton*
          if-no-files-found: error
  publish:
    needs: [packages, image, sources]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/checkout@v4
      - uses: actions/download-artifact@v4
        with:
          path: downloads
          merge-multiple: true
      - run: cp tests/passed.tsv downloads/baton-tests-passed.tsv
      - run: cd downloads && sha256sum baton* >SHA256SUMS
      - run: gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file resources/docs/release-notes.md downloads/*
