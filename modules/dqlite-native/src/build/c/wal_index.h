#ifndef DQLITE4J_WAL_INDEX_H
#define DQLITE4J_WAL_INDEX_H

/*
 * The index of the write-ahead log. The connections of a database share its tables, to which a writer only appends. Its
 * header says where the log ends. Each connection has a header of its own, so the node decides which commits it sees.
 */

#include <sqlite3.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* All zeros make the next connection rebuild the index from the log. */
struct index_header {
	uint8_t bytes[48];
};

/* Guarded by the mutex of the index. The headers are the same unless commits are pending. */
struct index_headers {
	struct index_header durable;
	struct index_header newest;
	const sqlite3_file *writer; /* the only one that sees the newest, or NULL */
};

/* Maps a part of the index, from a region on, and stores the addresses of its regions. Returns false if that fails. */
bool wal_index_map(int fd, int first, size_t size, void **regions);
void wal_index_unmap(int first, size_t size, void **regions);

/* Read and write the header of a connection, at the start of its first region. */
struct index_header wal_index_header(const void *region);
void wal_index_set_header(void *region, const struct index_header *header);

bool wal_index_is_same(const struct index_header *a, const struct index_header *b);
bool wal_index_is_void(const struct index_header *header);

/* Maps the regions from `first` up to, but without, `end`. If one does not exist, *region is NULL afterwards. */
int wal_index_map_regions(sqlite3_file *file, int first, int end, int extend, void volatile **region);

#endif
