// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/jsonwriter.h"

namespace baton {

/// `[write(item), …]`
template<typename List, typename Write>
QByteArray jsonList(const List &list, Write write)
{
    JsonWriter out;
    out.beginArray();
    for (const auto &item : list)
        write(out, item);
    out.endArray();
    return out.take();
}

} // namespace baton
