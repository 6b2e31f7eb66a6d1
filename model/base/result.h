// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/phrase.h"

#include <optional>
#include <utility>

namespace baton {

/// What kind of thing went wrong; decides exit codes and HTTP statuses, never the text.
enum class ErrorCode {
    InvalidArgument, ///< the caller's input does not parse or makes no sense
    NotFound,        ///< a named thing is not known
    Conflict,        ///< the thing is in a state that forbids it, or changed meanwhile
    Forbidden,       ///< the caller may not
    Refused,         ///< a server answered and said no (`native` holds its error number)
    Unreachable,     ///< no answer: connection refused, lost, or name unknown (`native` holds the client error)
    Timeout,         ///< no answer within the budget, or the thing is not there yet
    LocalFault, ///< this machine lacks ports, files, memory or a network to ask with; the server's state is unknown
    Storage,    ///< the backend failed
    Internal,   ///< a defect of ours
};

/// A failure in words, for a person. `native` is the MySQL client or server error number, 0 where there is none.
struct Error {
    ErrorCode code = ErrorCode::Internal;
    Phrase message;
    int native = 0;
    Phrase reason{}; ///< what a program decides by; api.md lists the codes that clients get

    /// The same error with what was being done in front: "context: message".
    Error within(const Phrase &context) const { return {code, {u"%1: %2", {context, message}}, native, reason}; }
    Error because(QStringView reasonCode, const Phrases &args = {}) const
    {
        return {code, message, native, {reasonCode, args}};
    }
    friend bool operator==(const Error &, const Error &) = default;
};

/// A value or an Error. Never throws; `value()` on an error is a defect and asserts. Not a std::variant, because compiling one for each
/// type took a good part of a build.
template<typename T>
class [[nodiscard]] Result
{
public:
    Result(T value) : m_value(std::move(value)) {}
    Result(Error error) : m_error(std::move(error)) {}

    bool ok() const { return m_value.has_value(); }
    explicit operator bool() const { return ok(); }
    const T &value() const &
    {
        Q_ASSERT(ok());
        return *m_value;
    }
    T &&value() &&
    {
        Q_ASSERT(ok());
        return std::move(*m_value);
    }
    T valueOr(T fallback) const { return ok() ? value() : std::move(fallback); }
    const Error &error() const
    {
        Q_ASSERT(!ok());
        return m_error;
    }
    const T *operator->() const { return &value(); }
    const T &operator*() const & { return value(); }

private:
    std::optional<T> m_value;
    Error m_error; ///< only set without a value
};

/// Success without a value.
struct Done {
    friend bool operator==(Done, Done) = default;
};
using Status = Result<Done>;

} // namespace baton

/// `BATON_TRY(name, expression)`: declares `name` with the expression's value, or returns its error to the caller.
#define BATON_TRY(name, expression) \
    auto name##Result = (expression); \
    if (!name##Result.ok()) \
        return name##Result.error(); \
    auto name = std::move(name##Result).value()

/// `BATON_CHECK(expression)`: returns the error of a Status to the caller, goes on when there is none.
#define BATON_CHECK(expression) \
    do { \
        auto batonCheckResult = (expression); \
        if (!batonCheckResult.ok()) \
            return batonCheckResult.error(); \
    } while (false)
