#ifndef DQLITE4J_WAL_INDEX_H
#define DQLITE4J_WAL_INDEX_H

/* The index of the write-ahead log, which the connections of a database share. */

#include <sqlite3.h>
#include <stdbool.h>
#include <stddef.h>

/* The parts of the index that one connection has mapped. Each mapping holds one region or more. */
struct wal_index {
	void **regions;
	int region_count;
	size_t mapping_size;
	int fd;
};

/*
 * Shows the other connections what a transaction has written to its private mappings, and shares the mappings again.
 * The progress of a checkpoint is only published by the connection that holds its lock.
 */
void wal_index_publish(struct wal_index index, bool has_checkpoint_lock);

/* Maps the regions from `first` up to, but without, `end`. If one does not exist, *region is NULL afterwards. */
int wal_index_map_regions(sqlite3_file *file, int first, int end, int extend, void volatile **region);

#endif
