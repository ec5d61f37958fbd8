#ifndef DQLITE4J_ENTRY_TIME_H
#define DQLITE4J_ENTRY_TIME_H

/*
 * The time of an entry, which only the archive reads. The leader takes it when it encodes the entry: after each of its
 * transactions has begun, and before any is acknowledged.
 */

#include <stdbool.h>
#include <stdint.h>

struct raft_buffer;

/* Microseconds since 1970. In an entry, 0 means that it has no time. */
uint64_t entry_time_now(void);

/* Adds the time as a last word, which decoding ignores. Returns false, and changes nothing, if there is no memory. */
bool entry_time_append(struct raft_buffer *entry);

#endif
