#include "wal_index.h"

#include <stdint.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "../lib/assert.h"

/* SQLite's layout: two copies of the header, then what readers and checkpoints share, then the table of pages. */
enum {
	REGION_SIZE = 32768,
	HEADER_SIZE = 48,
	SECOND_HEADER = HEADER_SIZE,
	BACKFILL = 2 * HEADER_SIZE,
	BACKFILL_ATTEMPTED = 128,
	TABLE = 136,
};

/* Writes the table of a private mapping to the file, and puts a shared mapping in its place. */
static void share(struct wal_index index, int first_region)
{
	uint8_t *mapping = index.regions[first_region];
	const size_t start = first_region == 0 ? TABLE : 0;
	const size_t length = index.mapping_size - start;
	const off_t offset = (off_t)first_region * REGION_SIZE;

	ssize_t written = pwrite(index.fd, mapping + start, length, offset + (off_t)start);
	dqlite_assert(written == (ssize_t)length);
	void *shared =
	    mmap(mapping, index.mapping_size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, index.fd, offset);
	dqlite_assert(shared == mapping);
}

void wal_index_publish(struct wal_index index, bool has_checkpoint_lock)
{
	if (index.region_count == 0) {
		return;
	}
	uint8_t *start = index.regions[0];
	uint8_t changed[TABLE];
	memcpy(changed, start, TABLE);

	const int regions_per_mapping = (int)(index.mapping_size / REGION_SIZE);
	for (int i = index.region_count - regions_per_mapping; i >= 0; i -= regions_per_mapping) {
		share(index, i);
	}

	/* Whoever reads sees the new header only when everything behind it is there. */
	__sync_synchronize();
	memcpy(start + SECOND_HEADER, changed + SECOND_HEADER, HEADER_SIZE);
	__sync_synchronize();
	memcpy(start, changed, HEADER_SIZE);

	if (has_checkpoint_lock) {
		uint32_t backfill;
		memcpy(&backfill, changed + BACKFILL, sizeof backfill);
		__atomic_store_n((uint32_t *)(void *)(start + BACKFILL), backfill, __ATOMIC_RELAXED);
		memcpy(start + BACKFILL_ATTEMPTED, changed + BACKFILL_ATTEMPTED, sizeof(uint32_t));
	}
}

int wal_index_map_regions(sqlite3_file *file, int first, int end, int extend, void volatile **region)
{
	for (int i = first; i < end; i++) {
		int rv = file->pMethods->xShmMap(file, i, REGION_SIZE, extend, region);
		if (rv != SQLITE_OK || *region == NULL) {
			return rv;
		}
	}
	return SQLITE_OK;
}
