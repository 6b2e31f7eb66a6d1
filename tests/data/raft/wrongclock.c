// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
// For LD_PRELOAD: the time of day is AHEAD seconds later. It allocates nothing, so that it also works under a sanitizer.
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

int clock_gettime(clockid_t clock, struct timespec *now)
{
    const long result = syscall(SYS_clock_gettime, clock, now);
    if (result == 0 && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE))
        now->tv_sec += AHEAD;
    return (int)result;
}

int gettimeofday(struct timeval *now, void *zone)
{
    const long result = syscall(SYS_gettimeofday, now, zone);
    now->tv_sec += AHEAD;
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
