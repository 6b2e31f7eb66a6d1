// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/process.h"

#include <algorithm>
#include <cerrno>
#include <climits>
#include <dirent.h>
#include <memory>
#include <pthread.h>
#include <sys/resource.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif

namespace baton {

void prepareProcess()
{
    rlimit files{};
    if (getrlimit(RLIMIT_NOFILE, &files) == 0 && files.rlim_cur < files.rlim_max) {
        files.rlim_cur = files.rlim_max;
        setrlimit(RLIMIT_NOFILE, &files);
    }
#ifdef __GLIBC__
    constexpr int kHeaps = 4;
    mallopt(M_ARENA_MAX, kHeaps);
    // Returns the memory of large answers to the system. Otherwise malloc raises these thresholds by itself, and keeps the memory.
    constexpr int kLarge = 256 << 10;
    mallopt(M_MMAP_THRESHOLD, kLarge);
    mallopt(M_TRIM_THRESHOLD, 16 * kLarge);
#endif
}

int fileLimit()
{
    rlimit files{};
    return getrlimit(RLIMIT_NOFILE, &files) == 0 ? int(std::min<rlim_t>(files.rlim_cur, INT_MAX)) : INT_MAX;
}

int filesLeft()
{
    // Not with std::filesystem: UBSan opens files to check pointers, and reports good ones as broken when no descriptor is left.
    constexpr auto kClose = [](DIR *directory) { ::closedir(directory); };
    const std::unique_ptr<DIR, decltype(kClose)> open(::opendir("/proc/self/fd"));
    if (!open) // without /proc, as in a chroot, nothing is known of a shortage
        return errno == EMFILE || errno == ENFILE ? 0 : fileLimit();
    int entries = -2; // `.` and `..`
    while (::readdir(open.get()))
        ++entries;
    return fileLimit() - entries;
}

void nameThread(const char *name)
{
    pthread_setname_np(pthread_self(), name);
}

} // namespace baton
