/* Shifts the wall clock of a process by CLOCK_SHIFT seconds, or by the 64-bit number in CLOCK_SHIFT_FILE, which may
 * grow meanwhile, as if the machine had slept. With CLOCK_SHIFT_STEPS set, a change in either direction is a step of
 * the wall clock instead. Monotonic clocks stay as they are.
 * libfaketime slows Java down four to five times, since it takes a lock for each reading of the clock. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static int (*real_clock)(clockid_t, struct timespec *);
static int64_t first_seconds;
static const volatile int64_t *shift_seconds = &first_seconds;

__attribute__((constructor)) static void prepare(void) {
  const char *shift = getenv("CLOCK_SHIFT");
  first_seconds = shift ? atol(shift) : 0;
  const char *path = getenv("CLOCK_SHIFT_FILE");
  if (path) {
    int file = open(path, O_RDONLY);
    shift_seconds = mmap(NULL, sizeof *shift_seconds, PROT_READ, MAP_SHARED, file, 0);
    if (shift_seconds == MAP_FAILED) {
      abort();
    }
    first_seconds = *shift_seconds;
    close(file);
  }
  real_clock = (int (*)(clockid_t, struct timespec *))dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t id, struct timespec *now) {
  if (!real_clock) {
    prepare();
  }
  int failed = real_clock(id, now);
  if (!failed && (id == CLOCK_REALTIME || id == CLOCK_REALTIME_COARSE)) {
    now->tv_sec += *shift_seconds;
  }
  return failed;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone) {
  struct timespec exact;
  (void)zone;
  int failed = clock_gettime(CLOCK_REALTIME, &exact);
  now->tv_sec = exact.tv_sec;
  now->tv_usec = exact.tv_nsec / 1000;
  return failed;
}

/* A node reads /proc/uptime to tell a sleep, which its timestamps follow, from a wrong clock. */
int open64(const char *path, int flags, ...) {
  if (*shift_seconds != first_seconds && strcmp(path, "/proc/uptime") == 0 && !getenv("CLOCK_SHIFT_STEPS")) {
    struct timespec up;
    real_clock(CLOCK_BOOTTIME, &up);
    int file = memfd_create("uptime", MFD_CLOEXEC);
    dprintf(file, "%lld.%09ld 0\n", (long long)(up.tv_sec + *shift_seconds - first_seconds), up.tv_nsec);
    lseek(file, 0, SEEK_SET);
    return file;
  }
  va_list rest;
  va_start(rest, flags);
  int mode = (flags & O_CREAT) || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, int) : 0;
  va_end(rest);
  return openat64(AT_FDCWD, path, flags, mode);
}

/* The kernel's clock is not shifted, so Java's parkUntil would spin. Monotonic deadlines are far below 10^9 s. */
int pthread_cond_timedwait(pthread_cond_t *restrict condition, pthread_mutex_t *restrict mutex,
                           const struct timespec *restrict deadline) {
  if (deadline->tv_sec < 1000000000) {
    return pthread_cond_clockwait(condition, mutex, CLOCK_MONOTONIC, deadline);
  }
  struct timespec real = {deadline->tv_sec - *shift_seconds, deadline->tv_nsec};
  return pthread_cond_clockwait(condition, mutex, CLOCK_REALTIME, &real);
}
