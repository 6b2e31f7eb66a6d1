// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/serverversion.h"
#include "tests/support/virtualtime.h"

#include <QTest>

namespace baton::test {

/// For initTestCase_data(): the whole class runs on MySQL and on MariaDB. Under a sanitizer it runs only on MySQL, because the
/// scenarios of system-asan use MariaDB.
inline void addFlavors()
{
    QTest::addColumn<int>("flavor");
    QTest::newRow("MySQL") << int(Flavor::MySQL);
    if (!kIsSanitized)
        QTest::newRow("MariaDB") << int(Flavor::MariaDB);
}

/// What the class runs on now.
inline Flavor flavorOfRun()
{
    QFETCH_GLOBAL(int, flavor);
    return Flavor(flavor);
}

} // namespace baton::test
