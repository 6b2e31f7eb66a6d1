// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonArray>
#include <QList>

namespace baton {

template<typename Value, typename Convert>
QJsonArray arrayOf(const QList<Value> &values, Convert convert)
{
    QJsonArray array;
    for (const Value &value : values)
        array << convert(value);
    return array;
}

} // namespace baton
