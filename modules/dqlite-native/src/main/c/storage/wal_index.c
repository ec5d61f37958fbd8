#include "wal_index.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/shortage.h"

/* SQLite's layout: the first region begins with two copies of the header. */
enum { REGION_SIZE = 32768, HEADERS_SIZE = 2 * sizeof(struct index_header) };

/* The first region has fewer frames than the others. */
enum { FRAMES_PER_REGION = 4096, FRAMES_IN_FIRST_REGION = 4062 };

/* The header as words of this machine, from SQLite's description of the WAL format */
enum { VERSION_WORD = 0, CHANGES_WORD = 2, FRAMES_WORD = 4, SIZE_WORD = 5, SALT_WORD = 8, CHECKSUM_WORD = 10, HEADER_WORDS = 12 };
enum { VERSION = 3007000, IS_INIT_BYTE = 12 };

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

bool wal_index_remap(int fd, int count, size_t size, void **regions)
{
	for (int first = 0; first < count; first += (int)(size / REGION_SIZE)) {
		void *start = (uint8_t *)regions[first] + (first == 0 ? HEADERS_SIZE : 0);
		while (mmap(start, size, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, fd, (off_t)first * REGION_SIZE) == MAP_FAILED) {
			if (!shortage_retries(errno)) {
				return false;
			}
		}
	}
	return true;
}

void wal_index_free_after(int fd, uint32_t frame)
{
	const off_t kept = ((off_t)frame + FRAMES_PER_REGION - FRAMES_IN_FIRST_REGION) / FRAMES_PER_REGION + 1;
	fallocate(fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, kept * REGION_SIZE, (off_t)UINT32_MAX / FRAMES_PER_REGION * REGION_SIZE);
}

static struct index_header with_checksum(uint32_t words[HEADER_WORDS])
{
	words[CHECKSUM_WORD] = words[CHECKSUM_WORD + 1] = 0;
	for (int i = 0; i < CHECKSUM_WORD; i += 2) {
		words[CHECKSUM_WORD] += words[i] + words[CHECKSUM_WORD + 1];
		words[CHECKSUM_WORD + 1] += words[i + 1] + words[CHECKSUM_WORD];
	}
	struct index_header header;
	memcpy(&header, words, sizeof header);
	return header;
}

struct index_header wal_index_empty_header(void)
{
	uint32_t words[HEADER_WORDS] = { [VERSION_WORD] = VERSION };
	((uint8_t *)words)[IS_INIT_BYTE] = 1;
	sqlite3_randomness(2 * sizeof *words, &words[SALT_WORD]);
	return with_checksum(words);
}

static uint32_t word_of(const struct index_header *header, size_t i)
{
	uint32_t word;
	memcpy(&word, header->bytes + i * sizeof word, sizeof word);
	return word;
}

struct index_header wal_index_return_to(const struct index_header *earlier, const struct index_header *dropped)
{
	uint32_t words[HEADER_WORDS];
	memcpy(words, earlier, sizeof words);
	words[CHANGES_WORD] = word_of(dropped, CHANGES_WORD) + 1;
	return wal_index_is_void(earlier) ? *earlier : with_checksum(words);
}

uint32_t wal_index_frames(const struct index_header *header)
{
	return word_of(header, FRAMES_WORD);
}

uint32_t wal_index_database_size(const struct index_header *header)
{
	return word_of(header, SIZE_WORD);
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
