// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/keys/settingsrows.h"
#include "server/config/reading/draft.h"

namespace baton {

/// What the values of a key must look like beyond their type.
enum class ValueKind {
    Range,          ///< a number from `least` to `most`
    Words,          ///< one of `words` in any case; a space at their front stands for the empty text
    ListenAddress,  ///< `host:port` or `:port`
    Urls,           ///< `host:port`, or a URL with http or https; several with commas
    Hosts,          ///< `host` or `host:port`, also several: an array, or a text with commas
    Servers,        ///< as Hosts, and IPv6 addresses without brackets
    Path,           ///< a text that begins with `/`
    Program,        ///< by its name or path
    Expression,     ///< a regular expression
    NamePattern,    ///< a regular expression with a group that holds the answer
    HostFilters,    ///< IP addresses, or regular expressions on `host:port`
    Expressions,    ///< regular expressions
    ClusterFilters, ///< see clusterMatches()
    AliasMap,       ///< regular expressions on cluster names → aliases
    DoctorRules,    ///< see doctorRuleNames()
    FileToWrite,    ///< a file that is written to whenever that can be done
    FileInFolder,   ///< a file that may be made: its folder exists and can be written to
};

struct ValueRule {
    const char16_t *key;
    ValueKind kind;
    qint64 least = 0;
    qint64 most = 0;
    const char16_t *words = nullptr;   ///< separated by commas
    const char16_t *instead = nullptr; ///< used in place of a wrong value, as orchestrator does; null: refused
    bool protects = false; ///< without this filter, a server could be promoted or recovered that must not be
};

/// Null for a key that may hold anything of its type.
const ValueRule *valueRule(const QString &key);
/// What is allowed, for people: `1 to 65535`, `none, default, cname or ip`; empty when anything of the type is.
QString rangeText(const SettingRow &row);
/// Names every value that breaks its rule.
void checkValues(Draft &draft);

} // namespace baton
