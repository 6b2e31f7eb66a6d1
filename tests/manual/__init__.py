# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the commands of the manual on real servers, and checks or writes their output."""
