// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/phrase.h"
#include "model/base/time.h"

namespace baton {

/// Why writes wait or fail on a server that answers.
enum class WriteHindrance {
    None,
    Storage,         ///< its disk is full, or does not answer: another server could write
    Acknowledgement, ///< no replica acknowledges its commits
    Lock,            ///< a session holds a lock on all tables, as some backups do
};

/// Why a server that answers cannot write.
struct WriteTrouble {
    WriteHindrance hindrance = WriteHindrance::None;
    Mono since = kNever;
    Phrase text; ///< in words, without ages: it stays the same as long as the trouble does
    explicit operator bool() const { return hindrance != WriteHindrance::None; }
    friend bool operator==(const WriteTrouble &, const WriteTrouble &) = default;
};

} // namespace baton
