// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace baton {

/// Prepares this process for thousands of connections and hundreds of threads. Raises the limit of open files to the most that the system
/// allows: a service commonly gets 1024, and every watched server takes one. Limits the number of malloc's heaps: one for each thread would
/// keep all memory that the thread ever needed.
void prepareProcess();

/// How many files this process may have open at once.
int fileLimit();
/// How many more files it may open now.
int filesLeft();

/// What top, gdb and perf call the calling thread from now on; at most 15 characters.
void nameThread(const char *name);

} // namespace baton
