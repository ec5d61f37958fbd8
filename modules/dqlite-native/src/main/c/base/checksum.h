#ifndef DQLITE4J_CHECKSUM_H
#define DQLITE4J_CHECKSUM_H

#include <stddef.h>

/* Continues the CRC-32 of Raft's log: highest bit first, and neither start nor result inverted. */
unsigned checksum_of(const void *bytes, size_t size, unsigned crc);

#endif
