// What Swift's modules of the C library leave out on Linux. Only declarations: a header that brings
// types would take them away from those modules.
#pragma once

#ifdef __linux__
#include <features.h>
#include <sys/syscall.h>

long syscall(long number, ...);
long listxattr(const char *path, char *names, unsigned long size);
long getxattr(const char *path, const char *name, void *value, unsigned long size);
int setxattr(const char *path, const char *name, const void *value, unsigned long size, int flags);
int removexattr(const char *path, const char *name);

#ifdef __GLIBC__
int mallopt(int parameter, int value);
#endif

/// Lets what two absolute or relative paths name change places at once; 0 where that was done.
static inline int exchange_paths(const char *one, const char *two) {
  const int current_directory = -100, exchange = 2; // AT_FDCWD, RENAME_EXCHANGE
  return (int)syscall(SYS_renameat2, current_directory, one, current_directory, two, exchange);
}
#endif
