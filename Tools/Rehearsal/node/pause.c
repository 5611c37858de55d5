// Holds a pod's namespaces. Process 1 ignores SIGTERM unless it has a handler.
#include <signal.h>
#include <unistd.h>

static void quit(int number) { _exit(0); }

int main(void) {
  signal(SIGTERM, quit);
  for (;;) pause();
}
