// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>
#include <optional>

namespace baton {

/// `baton COMMAND [SERVER|CLUSTER] [FLAGS]` in the form that the client takes.
struct ClientWords {
    QStringList words{};
    QStringList repeated{};  ///< what a preview repeats: the words as typed, without -dry-run, -confirm and secrets
    QString config{}, api{}; ///< the values of those flags; `words` lacks the first
};

/// Nothing unless the first word is a command of the client, and no word of the program itself. `typed` lacks the program's name.
std::optional<ClientWords> asClientWords(const QStringList &typed);

} // namespace baton
