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

/* Maps another index in the place of the first `count` regions, which were mapped in parts of `size`. */
bool wal_index_remap(int fd, int count, size_t size, void **regions);

/* Frees the memory of the regions that only have later frames than this one. */
void wal_index_free_after(int fd, uint32_t frame);

/* Read and write the header of a connection, at the start of its first region. */
struct index_header wal_index_header(const void *region);
void wal_index_set_header(void *region, const struct index_header *header);

/* The header for an empty log. It differs from all others, so a connection that gets it drops its cached pages. */
struct index_header wal_index_empty_header(void);

/*
 * The header for a log whose last commits are dropped. It counts on from theirs, so no later header is the same as one of them, and a
 * connection that has cached their pages drops these.
 */
struct index_header wal_index_return_to(const struct index_header *earlier, const struct index_header *dropped);

/* As of the last commit: the length of the log, and the pages of the database */
uint32_t wal_index_frames(const struct index_header *header);
uint32_t wal_index_database_size(const struct index_header *header);

bool wal_index_is_same(const struct index_header *a, const struct index_header *b);
bool wal_index_is_void(const struct index_header *header);

/* Maps the regions from `first` up to, but without, `end`. If one does not exist, *region is NULL afterwards. */
int wal_index_map_regions(sqlite3_file *file, int first, int end, int extend, void volatile **region);

#endif
