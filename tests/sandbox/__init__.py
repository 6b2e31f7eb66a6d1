# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replication topologies of real servers, for tests, demo and benchmarks. See resources/docs/developers/sandbox.md."""

from .errors import CannotBeHad, SandboxError, TooLate
from .node import FAULTS, Node
from .sandbox import Sandbox
from .writer import Ack, Writer, now

__all__ = ["Ack", "CannotBeHad", "FAULTS", "Node", "Sandbox", "SandboxError", "TooLate", "Writer", "now"]
