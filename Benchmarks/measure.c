/* measure NAME RUNS [OPTION=NUMBER...] -- A [ARG...] -- B [ARG...]
   Runs A and B alternately. Prints their median CPU times, the median A/B ratio over all pairs of
   runs, and A's median wall time and peak memory. Exits 1 if a limit is exceeded.

   divisor  B does its work this many times, so its time is divided by it
   ratio    the limit on the CPU ratio
   cpu      the limit on A's CPU time, in seconds
   wall     the limit on A's wall time, in seconds
   mib      the limit on A's peak memory, in MiB */
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

typedef struct { double cpu, wall, mib; } Cost;

/* ru_maxrss is in bytes on macOS and in KiB elsewhere. */
#ifdef __APPLE__
#define RSS_PER_MIB 1048576.0
#else
#define RSS_PER_MIB 1024.0
#endif

static double seconds(struct timeval t) { return t.tv_sec + t.tv_usec / 1e6; }

static Cost run(char **command) {
  struct timespec start, end;
  struct rusage usage;
  int status;
  clock_gettime(CLOCK_MONOTONIC, &start);
  pid_t child = fork();
  if (child == 0) {
    int null = open("/dev/null", O_WRONLY);
    dup2(null, 1);
    dup2(null, 2);
    execv(command[0], command);
    _exit(127);
  }
  wait4(child, &status, 0, &usage);
  clock_gettime(CLOCK_MONOTONIC, &end);
  if (!WIFEXITED(status) || WEXITSTATUS(status) > 1) {
    fprintf(stderr, "%s failed with wait status %d\n", command[0], status);
    exit(2);
  }
  Cost cost = {seconds(usage.ru_utime) + seconds(usage.ru_stime),
               (end.tv_sec - start.tv_sec) + (end.tv_nsec - start.tv_nsec) / 1e9,
               usage.ru_maxrss / RSS_PER_MIB};
  return cost;
}

static int compare(const void *a, const void *b) {
  double x = *(const double *)a, y = *(const double *)b;
  return (x > y) - (x < y);
}

static double median(double *values, int count) {
  qsort(values, (size_t)count, sizeof *values, compare);
  return values[count / 2];
}

/* Returns the number in the option NAME=NUMBER, or `absent`. */
static double option(char **options, const char *name, double absent) {
  size_t length = strlen(name);
  for (; *options; options++) {
    if (strncmp(*options, name, length) == 0 && (*options)[length] == '=') {
      return atof(*options + length + 1);
    }
  }
  return absent;
}

/* Ends the list of words at the next "--", and returns the words after it. */
static char **split(char **words) {
  for (; words && *words; words++) {
    if (strcmp(*words, "--") == 0) {
      *words = NULL;
      return words[1] ? words + 1 : NULL;
    }
  }
  return NULL;
}

int main(int count, char **words) {
  enum { CPU, RATIO, WALL, MIB, LIMITED, OTHER_CPU = LIMITED, KINDS };
  const char *names[LIMITED] = {"cpu", "ratio", "wall", "mib"};
  if (count < 7) return 2;
  int runs = atoi(words[2]);
  char **options = words + 3, **first = split(options), **second = split(first);
  if (!second || runs < 1 || runs > 1000) return 2;
  double *samples[KINDS], medians[KINDS];
  for (int kind = 0; kind < KINDS; kind++) samples[kind] = calloc((size_t)runs, sizeof(double));
  run(first);
  run(second);
  for (int index = 0; index < runs; index++) {
    Cost a = run(first), b = run(second);
    samples[CPU][index] = a.cpu;
    samples[OTHER_CPU][index] = b.cpu / option(options, "divisor", 1);
    samples[RATIO][index] = a.cpu / samples[OTHER_CPU][index];
    samples[WALL][index] = a.wall;
    samples[MIB][index] = a.mib;
  }
  for (int kind = 0; kind < KINDS; kind++) medians[kind] = median(samples[kind], runs);
  printf("%-20s cpu %.4f s / %.4f s = %-8.3g wall %.4f s  %3.0f MiB", words[1], medians[CPU],
         medians[OTHER_CPU], medians[RATIO], medians[WALL], medians[MIB]);
  int status = 0;
  for (int kind = 0; kind < LIMITED; kind++) {
    double limit = option(options, names[kind], medians[kind]);
    if (medians[kind] <= limit) continue;
    printf("  OVER THE LIMIT %s=%g", names[kind], limit);
    status = 1;
  }
  printf("\n");
  return status;
}
