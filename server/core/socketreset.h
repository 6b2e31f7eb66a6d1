// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <sys/socket.h>

namespace baton {

/// After an ordinary close, the kernel goes on sending what has not been acknowledged, so a request that was given up can arrive minutes
/// later. A reset discards it, also when the process is killed.
inline void resetAtClose(int socket, bool resets = true)
{
    const linger option{resets ? 1 : 0, 0};
    (void)::setsockopt(socket, SOL_SOCKET, SO_LINGER, &option, sizeof option);
}

} // namespace baton
