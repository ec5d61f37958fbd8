#ifndef DQLITE4J_HASH_MEMORY_H
#define DQLITE4J_HASH_MEMORY_H

/* How the hash tables of GROUP BY and DISTINCT ask for memory. Each function is called by the thread that runs the statement. */

#include <stdbool.h>
#include <stdint.h>

struct hash_memory {
	/* Where this thread counts the bytes that SQLite has allocated, less those that it has freed */
	const int64_t *(*meter)(void);
	/* Whether a table may grow from the bytes that it was granted last, at first 0, to those that it wants */
	bool (*grant)(int64_t granted, int64_t wanted);
	/* The table is gone. Its statement may have ended before. */
	void (*take_back)(int64_t granted);
};

/* Call it before any statement runs. The struct must last. Until then, a table may take 256 MB beside what its aggregates hold. */
void hash_tables_ask(const struct hash_memory *memory);

#endif
