/* Compares a checked file with an array, on a disk that fails or lies. */

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "storage/checked_file.h"
#include "support/disk.h"
#include "support/faults.h"
#include "support/tests.h"

enum { SIZE = 12 * CHECKED_BLOCK, STEPS = 400 };

static uint8_t model[SIZE];

static struct checked_file *create(void)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/checked", disk_directory());
	const int fd = open(path, O_RDWR | O_CREAT | O_TRUNC, 0600);
	assert(fd >= 0 && unlink(path) == 0);
	memset(model, 0, SIZE);
	return checked_file_create(fd);
}

static void destroy(struct checked_file *file)
{
	close(file->fd);
	checked_file_free(file);
}

struct range {
	size_t offset;
	size_t size;
};

static struct range any_range(struct random *random)
{
	const uint32_t unit = one_in(random, 2) ? CHECKED_BLOCK : 1;
	const size_t offset = random_below(random, SIZE / unit) * unit;
	const size_t size = (1 + random_below(random, one_in(random, 2) ? 3 : 3 * CHECKED_BLOCK / unit)) * unit;
	return (struct range){ offset, size < SIZE - offset ? size : SIZE - offset };
}

/* Repeats a write that fails, and gives up if it needs a block that stays damaged. */
static bool write_any(struct checked_file *file, struct random *random)
{
	const struct range range = any_range(random);
	for (size_t i = 0; i < range.size; i++) {
		model[range.offset + i] = (uint8_t)random_word(random);
	}
	int error = EIO;
	for (int attempt = 0; error != 0 && attempt < 100; attempt++) {
		error = checked_file_write(file, model + range.offset, range.size, range.offset);
	}
	return error == 0;
}

static int compare(struct checked_file *file, struct range range)
{
	static uint8_t bytes[SIZE];
	const int error = checked_file_read(file, bytes, range.size, range.offset);
	assert(error != 0 || memcmp(bytes, model + range.offset, range.size) == 0);
	return error;
}

TEST(checked_file_outlives_calls_that_fail)
{
	struct checked_file *file = create();
	faults = (struct faults){ .random = { random_word(random) }, .writes = 10, .reads = 10, .hiccups = 5 };
	for (int i = 0; i < STEPS; i++) {
		assert(write_any(file, random));
		compare(file, any_range(random));
	}
	assert(faults.disk_errors > 0);
	faults = (struct faults){ 0 };
	assert(compare(file, (struct range){ 0, SIZE }) == 0);
	destroy(file);
}

enum lie { FLIPPED_BIT, ZEROS, OLDER_VERSION, OTHER_BLOCK, LIES };

static void change_on_disk(int fd, enum lie lie, const uint8_t *earlier, struct random *random)
{
	const uint32_t place = random_below(random, SIZE / CHECKED_BLOCK);
	uint8_t block[CHECKED_BLOCK] = { 0 };
	if (lie == OLDER_VERSION) {
		memcpy(block, earlier + place * CHECKED_BLOCK, CHECKED_BLOCK);
	} else if (lie != ZEROS) {
		assert(pread(fd, block, CHECKED_BLOCK, (lie == OTHER_BLOCK ? place / 2 : place) * CHECKED_BLOCK) >= 0);
		block[random_below(random, CHECKED_BLOCK)] ^= lie == FLIPPED_BIT;
	}
	assert(pwrite(fd, block, CHECKED_BLOCK, place * CHECKED_BLOCK) == CHECKED_BLOCK);
}

TEST(checked_file_gives_no_byte_that_the_disk_has_changed)
{
	for (enum lie lie = 0; lie < LIES; lie++) {
		struct checked_file *file = create();
		static uint8_t earlier[SIZE];
		bool is_noticed = false;
		for (int i = 0; i < 10 * STEPS && !is_noticed; i++) {
			memcpy(earlier, model, SIZE);
			is_noticed = !write_any(file, random);
			change_on_disk(file->fd, lie, earlier, random);
			is_noticed = is_noticed || compare(file, any_range(random)) == EBADMSG;
		}
		assert(is_noticed);
		destroy(file);
	}
}
