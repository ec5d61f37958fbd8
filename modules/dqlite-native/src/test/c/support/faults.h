#ifndef DQLITE4J_FAULTS_H
#define DQLITE4J_FAULTS_H

/* Makes calls of the system fail. The linker sends them here first: run-tests.sh wraps each one that faults.c defines. */

#include <stddef.h>

#include "random.h"

/* One call in so many fails, or none for 0. */
struct faults {
	struct random random;
	uint32_t writes;
	uint32_t syncs;
	uint32_t reads;
	uint32_t allocations;
	uint32_t hiccups;      /* which the storage must hide: short reads and writes, EINTR, and no support for a call */
	unsigned disk_errors;  /* how many writes, syncs and reads have failed */
	unsigned memory_errors;
	size_t allocated;      /* bytes, whether they were freed or not */
	size_t most_allocated; /* more fails the test before it fills the machine; 0 for no limit */
};

extern _Thread_local struct faults faults;

#endif
