#include "disk.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

void *__real_calloc(size_t count, size_t size);
ssize_t __real_pwrite(int fd, const void *buffer, size_t size, off_t offset);
ssize_t __real_pread(int fd, void *buffer, size_t size, off_t offset);

enum { MOST_SLOTS = 1 << 16, SECTOR = 512 };

static char directory[PATH_MAX / 2];
static char path[PATH_MAX];

static int watched = -1;
static pthread_mutex_t *writing;
static uint8_t *synced[MOST_SLOTS]; /* NULL if the slot has not changed */

static void remove_directory(void)
{
	unlink(path);
	rmdir(directory);
}

const char *disk_directory(void)
{
	if (directory[0] == '\0') {
		snprintf(directory, sizeof directory, "%s/storage-XXXXXX", getenv("TMPDIR") != NULL ? getenv("TMPDIR") : "/tmp");
		assert(mkdtemp(directory) != NULL);
		snprintf(path, sizeof path, "%s/" PAGE_FILE_NAME, directory);
		atexit(remove_directory);
	}
	return directory;
}

void disk_create(struct page_file *file, uint32_t room)
{
	disk_directory();
	unlink(path);
	disk_open(file, room);
}

void disk_open(struct page_file *file, uint32_t room)
{
	page_file_init(file);
	assert(page_file_open(file, disk_directory(), (uint64_t)room * SLOT_SIZE) == 0);
	/* Direct reads would wait for the real disk. The test of the scrub has them. */
	close(file->direct_fd);
	file->direct_fd = -1;
}

void disk_close(struct page_file *file)
{
	const struct page_file_meters meters = page_file_meters(file);
	assert(meters.used_bytes == 0 && meters.cache_bytes == 0);
	page_file_close(file);
}

void disk_watch(struct page_file *file)
{
	watched = file->fd;
	writing = &file->writing;
}

void disk_lose_power(struct random *random)
{
	disk_note_sync(watched, random);
	watched = -1;
}

void disk_damage(const struct page_file *file, slot_ref ref, struct random *random)
{
	const off_t offset = (off_t)slot_of(ref) * SLOT_SIZE + random_below(random, SLOT_SIZE);
	uint8_t byte;
	assert(__real_pread(file->fd, &byte, 1, offset) == 1);
	byte ^= (uint8_t)(1 << random_below(random, 8));
	assert(__real_pwrite(file->fd, &byte, 1, offset) == 1);
}

void disk_note_change(int fd, off_t offset, off_t size)
{
	for (off_t slot = offset / SLOT_SIZE; fd == watched && slot * SLOT_SIZE < offset + size; slot++) {
		assert(slot < MOST_SLOTS);
		if (synced[slot] == NULL) {
			synced[slot] = __real_calloc(1, SLOT_SIZE);
			assert(__real_pread(fd, synced[slot], SLOT_SIZE, slot * SLOT_SIZE) >= 0);
		}
	}
}

/* A writer that got these slots meanwhile would lose its pages. No sanitizer sees a race on the disk. */
void disk_note_hole(int fd, off_t offset, off_t size)
{
	assert(fd != watched || pthread_mutex_trylock(writing) == EBUSY);
	disk_note_change(fd, offset, size);
}

void disk_note_sync(int fd, struct random *losses)
{
	for (off_t slot = 0; fd == watched && slot < MOST_SLOTS; slot++) {
		if (synced[slot] == NULL) {
			continue;
		}
		if (losses != NULL && one_in(losses, 2)) {
			const size_t lost = one_in(losses, 4) ? SECTOR : SLOT_SIZE;
			assert(__real_pwrite(fd, synced[slot], lost, slot * SLOT_SIZE) == (ssize_t)lost);
		}
		free(synced[slot]);
		synced[slot] = NULL;
	}
}
