/* Makes a process's disk slow, through LD_PRELOAD. Each fsync and fdatasync takes as many milliseconds longer as the file
 * $SLOW_DISKS/PID states at that moment; without that file it is not delayed. */
#define _GNU_SOURCE
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static void delay(void) {
  const char *folder = getenv("SLOW_DISKS");
  if (!folder) {
    return;
  }
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/%d", folder, getpid());
  FILE *file = fopen(path, "re");
  if (!file) {
    return;
  }
  long ms;
  if (fscanf(file, "%ld", &ms) != 1) {
    abort();
  }
  fclose(file);
  struct timespec left = {ms / 1000, ms % 1000 * 1000000};
  while (nanosleep(&left, &left) != 0 && errno == EINTR) {
  }
}

int fsync(int file) {
  delay();
  return (int)syscall(SYS_fsync, file);
}

int fdatasync(int file) {
  delay();
  return (int)syscall(SYS_fdatasync, file);
}
