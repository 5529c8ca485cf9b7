// Library for LD_PRELOAD, before libfaketime. Passes sleeps and timers of the monotonic clock to the kernel unchanged.
// libfaketime 0.9.10 moves their ends although it leaves this clock alone. `time.sleep` of Python then fails, and
// `Task.sleep` of Swift never ends.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <sys/syscall.h>
#include <sys/timerfd.h>
#include <time.h>
#include <unistd.h>

typedef int Sleep(clockid_t, int, const struct timespec *, struct timespec *);

int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time, struct timespec *rest) {
    if (clock != CLOCK_MONOTONIC) return ((Sleep *)dlsym(RTLD_NEXT, "clock_nanosleep"))(clock, flags, time, rest);
    return syscall(SYS_clock_nanosleep, clock, flags, time, rest) == 0 ? 0 : errno;
}

// No program of the tests sets a timer by the time of day.
int timerfd_settime(int timer, int flags, const struct itimerspec *time, struct itimerspec *before) {
    return (int)syscall(SYS_timerfd_settime, timer, flags, time, before);
}
