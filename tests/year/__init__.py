# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A long random life of a fleet on real servers. See resources/docs/developers/soak-test.md."""
