/* measure COMMAND [ARGUMENT...]: runs a command with its standard error sent to standard output.
   Prints its exit status, CPU seconds and peak memory in MiB to standard error.

   A child's peak memory includes the pages that it had before exec, so the parent must be small. */
#include <stdio.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

/* ru_maxrss is in bytes on macOS and in KiB elsewhere. */
#ifdef __APPLE__
#define RSS_PER_MIB 1048576.0
#else
#define RSS_PER_MIB 1024.0
#endif

enum { TIMEOUT_SECONDS = 300 };

static double seconds(struct timeval t) { return t.tv_sec + t.tv_usec / 1e6; }

int main(int count, char **words) {
  struct rusage usage;
  int status;
  if (count < 2) return 2;
  pid_t child = fork();
  if (child == 0) {
    dup2(1, 2);
    alarm(TIMEOUT_SECONDS);
    execv(words[1], words + 1);
    _exit(127);
  }
  if (child < 0 || wait4(child, &status, 0, &usage) < 0) return 2;
  fprintf(stderr, "%d %f %f\n", WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status),
          seconds(usage.ru_utime) + seconds(usage.ru_stime), usage.ru_maxrss / RSS_PER_MIB);
  return 0;
}
