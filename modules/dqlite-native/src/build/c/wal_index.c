#include "wal_index.h"

#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* SQLite's layout: the first region begins with two copies of the header. */
enum { REGION_SIZE = 32768, HEADERS_SIZE = 2 * sizeof(struct index_header) };

/* A private page lies before the first region's mapping. The region begins with the last bytes of that page. */
static size_t private_size(int first)
{
	return first == 0 ? (size_t)sysconf(_SC_PAGESIZE) : 0;
}

bool wal_index_map(int fd, int first, size_t size, void **regions)
{
	const int access = PROT_READ | PROT_WRITE;
	const size_t before = private_size(first);
	uint8_t *start = mmap(NULL, before + size, access, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
	if (start == MAP_FAILED) {
		return false;
	}
	if (mmap(start + before, size, access, MAP_SHARED | MAP_FIXED, fd, (off_t)first * REGION_SIZE) == MAP_FAILED) {
		munmap(start, before + size);
		return false;
	}
	for (size_t i = 0; i < size / REGION_SIZE; i++) {
		regions[(size_t)first + i] = start + before + i * REGION_SIZE - (first == 0 && i == 0 ? HEADERS_SIZE : 0);
	}
	return true;
}

void wal_index_unmap(int first, size_t size, void **regions)
{
	const size_t before = private_size(first);
	munmap((uint8_t *)regions[first] + (first == 0 ? HEADERS_SIZE : 0) - before, before + size);
}

struct index_header wal_index_header(const void *region)
{
	const struct index_header *copies = region;
	return wal_index_is_same(&copies[0], &copies[1]) ? copies[0] : (struct index_header){ 0 };
}

void wal_index_set_header(void *region, const struct index_header *header)
{
	struct index_header *copies = region;
	copies[0] = *header;
	copies[1] = *header;
}

bool wal_index_is_same(const struct index_header *a, const struct index_header *b)
{
	return memcmp(a, b, sizeof *a) == 0;
}

bool wal_index_is_void(const struct index_header *header)
{
	return wal_index_is_same(header, &(struct index_header){ 0 });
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
