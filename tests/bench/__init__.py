# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Benchmarks: each module is one, `./dev bench NAME`. They measure and never judge. See resources/docs/developers/bench.md."""
