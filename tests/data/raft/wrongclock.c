// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// For LD_PRELOAD: the time of day is later by the seconds in the file SHIFT, an int that may change at any time.
// It allocates nothing, so that it also works under a sanitizer.
#include <fcntl.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const int none = 0;
static const volatile int *ahead = &none;

__attribute__((constructor)) static void mapShift(void)
{
    const long file = syscall(SYS_openat, AT_FDCWD, SHIFT, O_RDONLY);
    const long mapped = syscall(SYS_mmap, NULL, sizeof *ahead, PROT_READ, MAP_SHARED, file, 0L);
    if (mapped == -1)
        _exit(1);
    ahead = (const volatile int *)mapped;
    syscall(SYS_close, file);
}

int clock_gettime(clockid_t clock, struct timespec *now)
{
    const long result = syscall(SYS_clock_gettime, clock, now);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
        now->tv_sec += *ahead;
    return (int)result;
}

int gettimeofday(struct timeval *now, void *zone)
{
    const long result = syscall(SYS_gettimeofday, now, zone);
    now->tv_sec += *ahead;
    return (int)result;
}

time_t time(time_t *also)
{
    struct timeval now;
    gettimeofday(&now, NULL);
    if (also)
        *also = now.tv_sec;
    return now.tv_sec;
}
