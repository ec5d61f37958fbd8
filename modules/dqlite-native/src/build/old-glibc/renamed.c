/*
 * The headers of a new glibc call some old functions by names that glibc 2.28 lacks. This file defines those names, for the
 * engine alone. It includes no header of glibc, which would rename the calls here too.
 */

#include <stdarg.h>

/* Before 2.33, stat() was a call of __xstat() with the version of its structure. */
#ifdef __x86_64__
enum { STAT_VERSION = 1 };
#else
enum { STAT_VERSION = 0 };
#endif

#define STAT(name, old_name, file_type)                      \
	int old_name(int, file_type, void *);                \
	int name(file_type file, void *status)               \
	{                                                    \
		return old_name(STAT_VERSION, file, status); \
	}

STAT(stat, __xstat, const char *)
STAT(stat64, __xstat64, const char *)
STAT(lstat, __lxstat, const char *)
STAT(lstat64, __lxstat64, const char *)
STAT(fstat, __fxstat, int)
STAT(fstat64, __fxstat64, int)

/* The functions of 2.38 differ only in that they also read binary numbers, such as 0b101. */
#define STRTO(name, type)                                             \
	type name(const char *, char **, int);                        \
	type __isoc23_##name(const char *text, char **end, int base)  \
	{                                                             \
		return name(text, end, base);                         \
	}

STRTO(strtol, long)
STRTO(strtoul, unsigned long)
STRTO(strtoll, long long)
STRTO(strtoull, unsigned long long)

#define SCANF(name, input_type)                                                \
	int __isoc99_v##name(input_type, const char *, va_list);               \
	int __isoc23_##name(input_type input, const char *format, ...)         \
	{                                                                      \
		va_list arguments;                                             \
		va_start(arguments, format);                                   \
		const int count = __isoc99_v##name(input, format, arguments);  \
		va_end(arguments);                                             \
		return count;                                                  \
	}

SCANF(sscanf, const char *)
SCANF(fscanf, void *)
