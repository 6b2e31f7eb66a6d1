// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <memory>

namespace baton {

struct ServerRecord;

/// An immutable ServerRecord that is cheap to copy, because every probe copies it with its server.
class SharedRecord
{
public:
    SharedRecord() = default;
    explicit SharedRecord(ServerRecord record);

    bool exists() const { return m_record != nullptr; }
    /// An empty record if there is none.
    const ServerRecord &operator*() const;
    const ServerRecord *operator->() const { return &**this; }
    bool operator==(const SharedRecord &other) const;

private:
    std::shared_ptr<const ServerRecord> m_record;
};

} // namespace baton
