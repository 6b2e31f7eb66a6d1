# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the soak test in which a cluster must repair itself once its faults have ended."""
