// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/virtualtime.h"

#include "tests/support/stilltime.h"

#ifdef BATON_FINDS_RACES

namespace baton::test {

VirtualTime::VirtualTime(quint32 /*seed*/, std::function<void(Duration)> /*passed*/) {}
VirtualTime::~VirtualTime() = default;
void VirtualTime::pass(Duration /*time*/) {}
VirtualTime::InProcess::InProcess(const void *process) : m_before(process) {}
VirtualTime::InProcess::~InProcess() = default;
void VirtualTime::suspend(const void * /*process*/, Duration /*time*/) {}

StillTime::StillTime() = default;
StillTime::~StillTime() = default;
void StillTime::pass(Duration /*time*/) {}

} // namespace baton::test

#else

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <cstdarg>
#include <ctime>
#include <dlfcn.h>
#include <linux/futex.h>
#include <memory>
#include <pthread.h>
#include <random>
#include <sched.h>
#include <semaphore.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <unistd.h>
#include <vector>

namespace {

using Nanos = qint64;
constexpr Nanos kForEver = std::numeric_limits<Nanos>::max();
constexpr Nanos kSecond = 1'000'000'000;
/// A thread that waits for a lock looks at it again after this time: one that lives in real time may have had it.
constexpr Nanos kLookAgain = kSecond / 10;

/// This thread's monotonic clock in StillTime, and otherwise 0.
constinit thread_local Nanos stillClock = 0;

/// A function of the C library that one below takes the place of.
template<typename Function>
class Real
{
public:
    explicit constexpr Real(const char *name) : m_name(name) {}
    template<typename... Arguments>
    auto operator()(Arguments... arguments)
    {
        void *found = m_found.load(std::memory_order_relaxed);
        if (found == nullptr) {
            // AddressSanitizer has to see each new thread, through its own version of the function.
            std::array<char, 64> intercepted{};
            std::snprintf(intercepted.data(), intercepted.size(), "__interceptor_%s", m_name);
            found = baton::test::kIsSanitized ? dlsym(RTLD_DEFAULT, intercepted.data()) : nullptr;
            found = found != nullptr ? found : dlsym(RTLD_NEXT, m_name);
            m_found.store(found, std::memory_order_relaxed);
        }
        return reinterpret_cast<Function *>(found)(arguments...);
    }

private:
    const char *const m_name;
    std::atomic<void *> m_found{nullptr};
};

struct Thread {
    void *(*begin)(void *) = nullptr;
    void *argument = nullptr;
    pthread_t id{};
    sem_t turn{};
    const void *awaited = nullptr; ///< a mutex, a condition, a futex or a thread
    Nanos until = kForEver;
    bool isReady = true;
    bool isReleased = false; ///< by another thread, not by the time
    const void *process = nullptr;
    int farewells = 0;
};

/// Of the threads in virtual time only one runs, so that what is here needs no lock.
class Scheduler
{
public:
    Scheduler(quint32 seed, std::function<void(baton::Duration)> passed) : m_random(seed), m_passed(std::move(passed))
    {
        pthread_key_create(&m_key, &Scheduler::sayFarewell);
    }
    ~Scheduler() { pthread_key_delete(m_key); }
    Scheduler(const Scheduler &) = delete;
    Scheduler &operator=(const Scheduler &) = delete;

    Nanos now() const { return m_now; }
    size_t threads() const { return m_threads.size(); }
    void add(Thread *thread)
    {
        sem_init(&thread->turn, 0, 0);
        m_threads.push_back(thread);
    }
    /// Returns whether it was released; else the time has come.
    bool await(Thread &self, const void *awaited, Nanos until)
    {
        self.awaited = awaited;
        self.until = until;
        self.isReady = self.isReleased = false;
        handOver(&self);
        return self.isReleased;
    }
    void release(const void *awaited, int most)
    {
        for (Thread *thread : m_threads) {
            if (most > 0 && !thread->isReady && thread->awaited == awaited) {
                thread->isReady = thread->isReleased = true;
                --most;
            }
        }
    }
    void lock(Thread &self, pthread_mutex_t *mutex)
    {
        ++m_contenders;
        await(self, mutex, m_now + kLookAgain);
        --m_contenders;
    }
    void unlocked(const pthread_mutex_t *mutex)
    {
        if (m_contenders > 0)
            release(mutex, int(m_threads.size()));
    }
    void awaitEnd(Thread &self, pthread_t id)
    {
        const auto other = std::find_if(m_threads.begin(), m_threads.end(),
                                        [id](const Thread *one) { return pthread_equal(one->id, id) != 0; });
        if (other != m_threads.end())
            await(self, *other, kForEver);
    }
    void suspend(const void *process, Nanos until)
    {
        m_suspended = process;
        m_resumes = until;
    }
    static void *run(void *thread);

private:
    static void sayFarewell(void *thread);
    void end(Thread *thread)
    {
        m_threads.erase(std::find(m_threads.begin(), m_threads.end(), thread));
        release(thread, int(m_threads.size()));
        delete thread;
        handOver(nullptr);
    }
    void handOver(Thread *self)
    {
        Thread *next = choose();
        if (next == self)
            return;
        sem_post(&next->turn);
        if (self != nullptr)
            awaitTurn(*self);
    }
    static void awaitTurn(Thread &self)
    {
        while (sem_wait(&self.turn) != 0) {
        }
    }
    Thread *choose()
    {
        for (;;) {
            m_ready.clear();
            Nanos next = kForEver;
            for (Thread *thread : m_threads) {
                if (m_now < m_resumes && thread->process == m_suspended)
                    next = std::min(next, m_resumes);
                else if (thread->isReady)
                    m_ready.push_back(thread);
                else
                    next = std::min(next, thread->until);
            }
            if (!m_ready.empty())
                return m_ready.size() == 1 ? m_ready.front() : m_ready[m_random() % m_ready.size()];
            if (next == kForEver)
                qFatal("every thread waits for another one");
            passUntil(next);
        }
    }
    void passUntil(Nanos then)
    {
        constexpr Nanos kUnit = kSecond / (baton::Duration::period::den / baton::Duration::period::num);
        const Nanos before = std::exchange(m_now, std::max(m_now, then));
        m_passed(baton::Duration(m_now / kUnit - before / kUnit));
        for (Thread *thread : m_threads)
            thread->isReady = thread->isReady || thread->until <= m_now;
    }

    std::minstd_rand m_random;
    const std::function<void(baton::Duration)> m_passed;
    pthread_key_t m_key{};
    std::vector<Thread *> m_threads, m_ready;
    Nanos m_now = 1'772'366'400 * kSecond; // of every clock: 2026-03-01 12:00:00 UTC
    int m_contenders = 0;
    const void *m_suspended = nullptr;
    Nanos m_resumes = 0;
};

std::unique_ptr<Scheduler> scheduler;
thread_local Thread *self = nullptr; ///< null outside of virtual time

void *Scheduler::run(void *thread)
{
    auto *one = static_cast<Thread *>(thread);
    awaitTurn(*one);
    self = one;
    pthread_setspecific(scheduler->m_key, one);
    return one->begin(one->argument);
}

/// Thread-specific data is destroyed in up to four rounds. That of others may still lock something in the first ones.
void Scheduler::sayFarewell(void *thread)
{
    auto *one = static_cast<Thread *>(thread);
    if (++one->farewells < 3) {
        pthread_setspecific(scheduler->m_key, one);
        return;
    }
    self = nullptr;
    scheduler->end(one);
}

Nanos nanosOf(const timespec &time)
{
    return time.tv_sec * kSecond + time.tv_nsec;
}

timespec timeOf(Nanos nanos)
{
    return {time_t(nanos / kSecond), long(nanos % kSecond)};
}

int awaitCondition(pthread_cond_t *condition, pthread_mutex_t *mutex, Nanos until)
{
    pthread_mutex_unlock(mutex);
    const bool released = scheduler->await(*self, condition, until);
    pthread_mutex_lock(mutex);
    return released ? 0 : ETIMEDOUT;
}

bool isVirtual(clockid_t clock)
{
    return self != nullptr && clock != CLOCK_PROCESS_CPUTIME_ID && clock != CLOCK_THREAD_CPUTIME_ID;
}

/// May return 0 without a reason, as the kernel does.
long awaitFutex(const int *futex, int expected, Nanos until)
{
    if (__atomic_load_n(futex, __ATOMIC_SEQ_CST) != expected) {
        errno = EAGAIN;
        return -1;
    }
    if (scheduler->await(*self, futex, std::min(until, scheduler->now() + kLookAgain)) || scheduler->now() < until)
        return 0;
    errno = ETIMEDOUT;
    return -1;
}

constinit Real<int(pthread_t *, const pthread_attr_t *, void *(*)(void *), void *)> realCreate("pthread_create");
constinit Real<int(pthread_t, void **)> realJoin("pthread_join");
constinit Real<int(pthread_mutex_t *)> realLock("pthread_mutex_lock"), realUnlock("pthread_mutex_unlock");
constinit Real<int(pthread_cond_t *, pthread_mutex_t *)> realWait("pthread_cond_wait");
constinit Real<int(pthread_cond_t *, pthread_mutex_t *, const timespec *)> realTimedWait("pthread_cond_timedwait");
constinit Real<int(pthread_cond_t *, pthread_mutex_t *, clockid_t, const timespec *)> realClockWait(
    "pthread_cond_clockwait");
constinit Real<int(pthread_cond_t *)> realSignal("pthread_cond_signal"), realBroadcast("pthread_cond_broadcast");
constinit Real<int(clockid_t, timespec *)> realGetTime("clock_gettime");
constinit Real<int(timeval *, void *)> realTimeOfDay("gettimeofday");
constinit Real<int(clockid_t, int, const timespec *, timespec *)> realSleep("clock_nanosleep");
constinit Real<int()> realYield("sched_yield");
constinit Real<long(long, long, long, long, long, long, long)> realSystemCall("syscall");

} // namespace

extern "C" {

int pthread_create(pthread_t *id, const pthread_attr_t *attributes, void *(*begin)(void *), void *argument) noexcept
{
    if (self == nullptr)
        return realCreate(id, attributes, begin, argument);
    auto thread = std::make_unique<Thread>();
    thread->begin = begin;
    thread->argument = argument;
    thread->process = self->process;
    scheduler->add(thread.get());
    const int error = realCreate(id, attributes, &Scheduler::run, thread.get());
    if (error != 0)
        qFatal("no thread can be made");
    thread.release()->id = *id;
    return 0;
}

int pthread_join(pthread_t id, void **result)
{
    if (self != nullptr)
        scheduler->awaitEnd(*self, id);
    return realJoin(id, result);
}

int pthread_mutex_lock(pthread_mutex_t *mutex) noexcept
{
    if (self == nullptr)
        return realLock(mutex);
    for (;;) {
        const int error = pthread_mutex_trylock(mutex);
        if (error != EBUSY)
            return error;
        scheduler->lock(*self, mutex);
    }
}

int pthread_mutex_unlock(pthread_mutex_t *mutex) noexcept
{
    const int error = realUnlock(mutex);
    if (self != nullptr)
        scheduler->unlocked(mutex);
    return error;
}

int pthread_cond_wait(pthread_cond_t *condition, pthread_mutex_t *mutex)
{
    return self == nullptr ? realWait(condition, mutex) : awaitCondition(condition, mutex, kForEver);
}

int pthread_cond_timedwait(pthread_cond_t *condition, pthread_mutex_t *mutex, const timespec *until)
{
    return self == nullptr ? realTimedWait(condition, mutex, until) : awaitCondition(condition, mutex, nanosOf(*until));
}

int pthread_cond_clockwait(pthread_cond_t *condition, pthread_mutex_t *mutex, clockid_t clock, const timespec *until)
{
    return self == nullptr ? realClockWait(condition, mutex, clock, until)
                           : awaitCondition(condition, mutex, nanosOf(*until));
}

int pthread_cond_signal(pthread_cond_t *condition) noexcept
{
    if (self != nullptr)
        scheduler->release(condition, 1);
    return realSignal(condition);
}

int pthread_cond_broadcast(pthread_cond_t *condition) noexcept
{
    if (self != nullptr)
        scheduler->release(condition, int(scheduler->threads()));
    return realBroadcast(condition);
}

int clock_gettime(clockid_t clock, timespec *time) noexcept
{
    if (isVirtual(clock))
        *time = timeOf(scheduler->now());
    else if (stillClock != 0 && clock == CLOCK_MONOTONIC)
        *time = timeOf(stillClock);
    else
        return realGetTime(clock, time);
    return 0;
}

int gettimeofday(timeval *time, void *zone) noexcept
{
    if (self == nullptr)
        return realTimeOfDay(time, zone);
    const timespec now = timeOf(scheduler->now());
    *time = {now.tv_sec, now.tv_nsec / 1000};
    return 0;
}

int clock_nanosleep(clockid_t clock, int flags, const timespec *time, timespec *rest)
{
    if (self != nullptr)
        scheduler->await(*self, nullptr, nanosOf(*time) + (flags == TIMER_ABSTIME ? 0 : scheduler->now()));
    else if (stillClock != 0 && flags != TIMER_ABSTIME)
        stillClock += nanosOf(*time);
    else
        return realSleep(clock, flags, time, rest);
    return 0;
}

int nanosleep(const timespec *time, timespec *rest)
{
    const int error = clock_nanosleep(CLOCK_REALTIME, 0, time, rest);
    errno = error;
    return error == 0 ? 0 : -1;
}

int usleep(useconds_t microseconds)
{
    const timespec time = timeOf(Nanos(microseconds) * 1000);
    return nanosleep(&time, nullptr);
}

/// LeakSanitizer yields while it holds the allocator's locks, and looking up the real function then would allocate.
[[maybe_unused]] static const int kFirstYield = realYield();

int sched_yield() noexcept
{
    if (self == nullptr)
        return realYield();
    scheduler->await(*self, nullptr, scheduler->now());
    return 0;
}

// Like the real one, it reads six arguments however many were passed.
__attribute__((no_sanitize("address"))) long syscall(long number, ...) noexcept
{
    va_list list;
    va_start(list, number);
    std::array<long, 6> with{};
    for (long &one : with)
        one = va_arg(list, long);
    va_end(list);
    if (self == nullptr || number != SYS_futex)
        return realSystemCall(number, with[0], with[1], with[2], with[3], with[4], with[5]);
    const auto *futex = reinterpret_cast<const int *>(with[0]);
    const auto *time = reinterpret_cast<const timespec *>(with[3]);
    switch (with[1] & FUTEX_CMD_MASK) {
    case FUTEX_WAIT: return awaitFutex(futex, int(with[2]), time ? scheduler->now() + nanosOf(*time) : kForEver);
    case FUTEX_WAIT_BITSET: return awaitFutex(futex, int(with[2]), time ? nanosOf(*time) : kForEver);
    case FUTEX_WAKE:
        scheduler->release(futex, int(with[2]));
        // Qt Test's watchdog runs in real time, and shares the mutex of the environment.
        return realSystemCall(number, with[0], with[1], with[2], with[3], with[4], with[5]);
    default: qFatal("a futex operation that virtual time does not know: %ld", with[1]);
    }
}

} // extern "C"

namespace baton::test {

static cpu_set_t processors; ///< on which the process may run

VirtualTime::VirtualTime(quint32 seed, std::function<void(Duration)> passed)
{
    // Threads that run one at a time take turns more quickly on one processor.
    sched_getaffinity(0, sizeof(processors), &processors);
    cpu_set_t here;
    CPU_ZERO(&here);
    CPU_SET(sched_getcpu(), &here);
    sched_setaffinity(0, sizeof(here), &here);
    scheduler = std::make_unique<Scheduler>(seed, std::move(passed));
    auto *thread = new Thread;
    thread->id = pthread_self();
    scheduler->add(thread);
    self = thread;
}

VirtualTime::~VirtualTime()
{
    if (scheduler->threads() != 1)
        qFatal("%zu threads have not ended", scheduler->threads() - 1);
    delete std::exchange(self, nullptr);
    scheduler.reset();
    sched_setaffinity(0, sizeof(processors), &processors);
}

void VirtualTime::pass(Duration time)
{
    if (self != nullptr)
        scheduler->await(*self, nullptr, scheduler->now() + std::chrono::nanoseconds(time).count());
}

VirtualTime::InProcess::InProcess(const void *process)
    : m_before(self != nullptr ? std::exchange(self->process, process) : nullptr)
{
}

VirtualTime::InProcess::~InProcess()
{
    if (self != nullptr)
        self->process = m_before;
}

void VirtualTime::suspend(const void *process, Duration time)
{
    if (self != nullptr)
        scheduler->suspend(process, scheduler->now() + std::chrono::nanoseconds(time).count());
}

StillTime::StillTime()
{
    timespec now{};
    realGetTime(CLOCK_MONOTONIC, &now);
    stillClock = nanosOf(now);
}

StillTime::~StillTime()
{
    stillClock = 0;
}

void StillTime::pass(Duration time)
{
    if (stillClock != 0)
        stillClock += std::chrono::nanoseconds(time).count();
}

} // namespace baton::test

#endif
