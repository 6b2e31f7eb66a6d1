// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml

/// The icons, as paths on a grid of 16 × 16. `line` is stroked, `fill` is filled. Names of states are those of the
/// legend (Legend.qml); each has an outline of its own, so that none is told by its colour alone.
QtObject {
    readonly property var line: ({
        // States.
        "lagging": "M8 2.2 L14.3 13.5 L1.7 13.5 Z M8 6.4 L8 9.6 M8 11.2 L8 11.6",
        "notReplicating": "M3.5 3.5 L12.5 12.5 M12.5 3.5 L3.5 12.5",
        "unreachable": "M2 13.5 L13.5 2 M2 8.5 L8.5 2 M7 14 L14 7 M2 2 L14 2 L14 14 L2 14 Z",
        "downtimed": "M13.2 10.2 A6 6 0 1 1 6.2 2.4 A4.9 4.9 0 0 0 13.2 10.2 Z",
        "maintenance": "M4 7.2 L12 7.2 L12 13.8 L4 13.8 Z M5.6 7.2 L5.6 5 A2.4 2.4 0 0 1 10.4 5 L10.4 7.2",
        "errant": "M2.5 6 L13.5 6 M2.5 10 L13.5 10 M10.6 2.6 L5.4 13.4",
        "readOnly": "M3 13 L3.6 10.4 L10.6 3.4 L12.6 5.4 L5.6 12.4 Z M2.2 2.2 L13.8 13.8",
        "unknown": "M5.6 6 A2.4 2.4 0 1 1 8.6 8.3 Q8 8.6 8 9.8 M8 12.2 L8 12.6",
        "note": "M8 2 A6 6 0 1 1 7.99 2 Z M8 7.4 L8 11.2 M8 4.8 L8 5",
        "ok": "M3 8.6 L6.4 12 L13 4.6",
        "connecting": "M2 8 L6 8 M10 8 L14 8 M7.9 8 L8.1 8 M4 5.4 L6.6 8 L4 10.6 M12 5.4 L9.4 8 L12 10.6",
        "hanging": "M4 2 L12 2 M4 14 L12 14 M5 2 Q5 5.6 8 8 Q11 5.6 11 2 M5 14 Q5 10.4 8 8 Q11 10.4 11 14",
        "refusing": "M8 2 A6 6 0 1 1 7.99 2 Z M4.8 8 L11.2 8",
        "lost": "M8 1.8 A6 6 0 0 1 11.4 12.6 L11.4 14.2 L4.6 14.2 L4.6 12.6 A6 6 0 0 1 8 1.8 Z M5.8 8 L6.2 8 M9.8 8 L10.2 8",
        "delayed": "M8 2 A6 6 0 1 1 7.99 2 Z M8 4.8 L8 8 L10.4 9.6",
        "shield": "M8 1.6 L13.4 3.6 L13.4 8 Q13.4 12.4 8 14.5 Q2.6 12.4 2.6 8 L2.6 3.6 Z M5.5 8 L7.3 9.8 L10.6 6",
        "acknowledges": "M1 8.6 L4.2 12 L10.6 4.4 M8 11.4 L8.6 12 L15 4.4",
        "nextMaster": "M2 5 L4.8 8 L8 3.2 L11.2 8 L14 5 L12.8 12.6 L3.2 12.6 Z",
        "power": "M8 1.8 L8 7.6 M4.8 3.9 A5.5 5.5 0 1 0 11.2 3.9",
        "moves": "M2 8 L13.5 8 M9.5 4 L13.5 8 L9.5 12",
        // Pages and things.
        "clusters": "M2.5 2.5 L7 2.5 L7 7 L2.5 7 Z M9 2.5 L13.5 2.5 L13.5 7 L9 7 Z M2.5 9 L7 9 L7 13.5 L2.5 13.5 Z M9 9 L13.5 9 L13.5 13.5 L9 13.5 Z",
        "topology": "M1.8 6 L6 6 L6 10 L1.8 10 Z M10 1.8 L14.2 1.8 L14.2 5.8 L10 5.8 Z M10 10.2 L14.2 10.2 L14.2 14.2 L10 14.2 Z M6 8 L8 8 M8 3.8 L8 12.2 M8 3.8 L10 3.8 M8 12.2 L10 12.2",
        "problem": "M8 1.8 L14.2 8 L8 14.2 L1.8 8 Z M8 5 L8 8.6 M8 10.6 L8 11",
        "search": "M7 2.5 A4.5 4.5 0 1 1 6.99 2.5 Z M10.4 10.4 L14 14",
        "sun": "M8 5 A3 3 0 1 1 7.99 5 Z M8 1 L8 2.6 M8 13.4 L8 15 M1 8 L2.6 8 M13.4 8 L15 8 M3.05 3.05 L4.2 4.2 M11.8 11.8 L12.95 12.95 M3.05 12.95 L4.2 11.8 M11.8 4.2 L12.95 3.05",
        "moon": "M13.2 10.2 A6 6 0 1 1 6.2 2.4 A4.9 4.9 0 0 0 13.2 10.2 Z",
        "language": "M8 1.8 A6.2 6.2 0 1 1 7.99 1.8 Z M8 1.8 Q4.2 8 8 14.2 M8 1.8 Q11.8 8 8 14.2 M2 8 L14 8",
        "copy": "M5.5 5.5 L13.5 5.5 L13.5 13.5 L5.5 13.5 Z M10.5 5.5 L10.5 2.5 L2.5 2.5 L2.5 10.5 L5.5 10.5",
        "close": "M4 4 L12 12 M12 4 L4 12",
        "window": "M2 3 L14 3 L14 13 L2 13 Z M2 6 L14 6",
        "unticked": "M2.5 2.5 L13.5 2.5 L13.5 13.5 L2.5 13.5 Z",
        "ticked": "M2.5 2.5 L13.5 2.5 L13.5 13.5 L2.5 13.5 Z M5 8.2 L7.2 10.4 L11 5.8",
        "chevron": "M4 6 L8 10 L12 6",
        "plus": "M8 3 L8 13 M3 8 L13 8",
        "minus": "M3 8 L13 8",
        "fit": "M2.5 6 L2.5 2.5 L6 2.5 M10 2.5 L13.5 2.5 L13.5 6 M13.5 10 L13.5 13.5 L10 13.5 M6 13.5 L2.5 13.5 L2.5 10",
        "leave": "M6.5 2.5 L2.5 2.5 L2.5 13.5 L6.5 13.5 M6 8 L14 8 M11 5 L14 8 L11 11",
        "tag": "M2.5 2.5 L8 2.5 L13.8 8.3 L8.3 13.8 L2.5 8 Z M5.3 5.3 L5.5 5.5",
        "server": "M2.5 3 L13.5 3 L13.5 7.2 L2.5 7.2 Z M2.5 8.8 L13.5 8.8 L13.5 13 L2.5 13 Z M4.8 5.1 L5.2 5.1 M4.8 10.9 L5.2 10.9",
        "recovery": "M3.2 5.2 A5.6 5.6 0 1 1 2.6 9.6 M3 1.8 L3 5.4 L6.6 5.4",
        "undo": "M6 2.5 L2.5 6 L6 9.5 M2.5 6 L9.5 6 A3.7 3.7 0 0 1 9.5 13.4 L5 13.4",
        "gate": "M2.5 14 L2.5 3 M13.5 14 L13.5 3 M2.5 5.5 L13.5 5.5 M2.5 9.5 L13.5 9.5",
        "master": "M2 5 L4.8 8 L8 3.2 L11.2 8 L14 5 L12.8 12.6 L3.2 12.6 Z",
        "audit": "M3.5 2 L12.5 2 L12.5 14 L3.5 14 Z M6 5.2 L10 5.2 M6 8 L10 8 M6 10.8 L8.5 10.8",
        "back": "M10 4 L6 8 L10 12",
        "on": "M6 4 L10 8 L6 12",
        "more": "M3.4 8 L3.8 8 M7.8 8 L8.2 8 M12.2 8 L12.6 8",
        "edit": "M3 13 L3.6 10.4 L10.6 3.4 L12.6 5.4 L5.6 12.4 Z",
        "link": "M6.6 9.4 L9.4 6.6 M7.4 4.6 L9 3 A2.8 2.8 0 0 1 13 7 L11.4 8.6 M8.6 11.4 L7 13 A2.8 2.8 0 0 1 3 9 L4.6 7.4"
    })
    /// Filled beneath the stroke.
    readonly property var fill: ({
        "downtimed": "M13.2 10.2 A6 6 0 1 1 6.2 2.4 A4.9 4.9 0 0 0 13.2 10.2 Z",
        "master": "M2 5 L4.8 8 L8 3.2 L11.2 8 L14 5 L12.8 12.6 L3.2 12.6 Z"
    })
}
