# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The driver of the soak test and the chaos tests: faults and operations on real servers. See resources/docs/developers/soak-test.md."""
