// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

// Only the copy of the sources that `./dev mutate` builds includes this file.

#include <cstdio>
#include <cstdlib>
#include <string>
#include <type_traits>

// A fault may bypass a check or an initialisation, and the compiler sees that.
#pragma GCC diagnostic ignored "-Wmaybe-uninitialized"
#pragma GCC diagnostic ignored "-Wnonnull"
#pragma GCC diagnostic ignored "-Wreturn-type"

namespace baton::mutation {

/// Appends the number to the file BATON_FAULTS_REACHED, and returns whether BATON_FAULT switches that fault on.
inline bool reach(unsigned fault)
{
    const std::string number = std::to_string(fault);
    const char *path = std::getenv("BATON_FAULTS_REACHED");
    if (std::FILE *file = path ? std::fopen(path, "a") : nullptr) {
        std::fprintf(file, "%s\n", number.c_str());
        std::fclose(file);
    }
    const char *active = std::getenv("BATON_FAULT");
    return active && number == active;
}

template<unsigned Fault>
bool isOn()
{
    static const bool on = reach(Fault);
    return on;
}

/// A fault counts as reached only where it would change the value.
template<unsigned NeverTrue>
constexpr bool condition(bool value)
{
    if (std::is_constant_evaluated())
        return value;
    return value ? !isOn<NeverTrue>() : isOn<NeverTrue + 1>();
}

} // namespace baton::mutation
