/* The functions of glibc that a JDK calls, and that musl lacks or answers differently. See with-libc.sh. */

#define _GNU_SOURCE
#include <dlfcn.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

int __getpagesize(void) { return getpagesize(); }
void *__rawmemchr(const void *memory, int byte) { return memchr(memory, byte, (size_t)-1 / 2); }
void *__sched_cpualloc(size_t count) { return CPU_ALLOC(count); }
void __sched_cpufree(void *set) { CPU_FREE(set); }
char *__strdup(const char *text) { return strdup(text); }
size_t __strftime_l(char *to, size_t size, const char *format, const struct tm *time, locale_t locale) { return strftime_l(to, size, format, time, locale); }
char *__strtok_r(char *text, const char *separators, char **rest) { return strtok_r(text, separators, rest); }
size_t confstr(int name, char *to, size_t size) { return snprintf(to, size, "unknown") + 1; }
void *dlvsym(void *library, const char *name, const char *version) { return dlsym(library, name); }
int malloc_trim(size_t kept) { return 0; }

/* libgcc_s refers to old versions of these two of its own symbols, which musl's loader does not look at. Nothing else uses them. */
int __cpu_model[4];
int __cpu_indicator_init(void) { return 0; }
