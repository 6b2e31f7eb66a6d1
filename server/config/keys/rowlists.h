// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/keys/settingsrows.h"

namespace baton {

// The rows by area, in the order of the sample file; settingRows() joins them.
const QList<SettingRow> &serviceSettingRows();
const QList<SettingRow> &peopleSettingRows();
const QList<SettingRow> &recoverySettingRows();

} // namespace baton
