// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/topologymodel.h"
#include "app/session/downloads.h"

namespace baton {

/// Saves a cluster's drawing for other programs and for paper. Arguments: app/README.md.
class DrawingFiles : public Downloads
{
    Q_OBJECT
    QML_ELEMENT

public:
    /// A PDF if `name` ends in `.pdf`, else an SVG.
    Q_INVOKABLE void saveSheet(const QString &name, const QString &title, const QString &fontFamily,
                               baton::TopologyModel *topology, const QVariantList &cards);
};

} // namespace baton
