#include "page_file.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include "base/file_io.h"
#include "base/shortage.h"
#include "rules.h"

enum {
	COUNTERS_AT_ONCE = 1 << 16,
	SPARE_SLOTS = 1024,
	HOLES_AT_ONCE = 256,
	LARGEST_HOLE = 1 << 14,
	LEAST_PART_FOR_CACHE = 4,
	MOST_YIELDS = 100,
	/* RWF_NOWAIT, which the headers of musl lack */
	WITHOUT_WAITING = 8,
};

static _Thread_local const struct page_file *locked_file;

static off_t offset_of(uint32_t slot)
{
	return (off_t)slot * SLOT_SIZE;
}

static slot_ref ref_to(uint32_t slot, const void *content)
{
	return (uint64_t)page_checksum(content) << 32 | slot << 1 | 1;
}

/* How many slots from the first one on follow each other in the file */
static unsigned run_of(const slot_ref refs[], unsigned count)
{
	unsigned length = 1;
	while (length < count && slot_of(refs[length]) == slot_of(refs[0]) + length) {
		length++;
	}
	return length;
}

void page_file_init(struct page_file *file)
{
	*file = (struct page_file){ .fd = -1, .direct_fd = -1 };
	pthread_mutex_init(&file->writing, NULL);
	pthread_mutex_init(&file->mutex, NULL);
	queue_init(&file->all_chunks);
	queue_init(&file->unsettled_chunks);
	queue_init(&file->durable_pages);
}

void page_file_close(struct page_file *file)
{
	CHECK_RULE(8, queue_empty(&file->all_chunks) && queue_empty(&file->durable_pages));
	CHECK_RULE(1, file->lent == 0);
	if (file->fd >= 0) {
		close(file->fd);
	}
	if (file->direct_fd >= 0) {
		close(file->direct_fd);
	}
	slot_cache_close(&file->cache);
	free(file->users);
}

static uint32_t pages_in(uint64_t bytes)
{
	return bytes / SLOT_SIZE < INT32_MAX ? (uint32_t)(bytes / SLOT_SIZE) : INT32_MAX;
}

int page_file_open(struct page_file *file, const char *directory, uint64_t room)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/" PAGE_FILE_NAME, directory);
	struct stat status;
	file->fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (file->fd < 0 || fstat(file->fd, &status) != 0) {
		return errno;
	}
	file->direct_fd = open(path, O_RDONLY | O_DIRECT | O_CLOEXEC);
	/* Neighbours in the file are seldom neighbours in a database. */
	posix_fadvise(file->fd, 0, 0, POSIX_FADV_RANDOM);
	file->slots = pages_in((uint64_t)status.st_size);
	file->users = awaited_calloc((file->slots + (size_t)COUNTERS_AT_ONCE) * sizeof *file->users);
	file->room = room;
	slot_cache_init(&file->cache, pages_in(room));
	return 0;
}

bool page_file_is_locked(const struct page_file *file)
{
	return locked_file == file;
}

/* Comes before the call of the mutex, so that a second lock fails and does not hang. */
static void note_lock(const struct page_file *before, const struct page_file *after)
{
	if (IS_CHECKED_BUILD) {
		CHECK_RULE(10, locked_file == before);
		locked_file = after;
	}
}

static void lock_writing(struct page_file *file)
{
	CHECK_RULE(10, !page_file_is_locked(file));
	pthread_mutex_lock(&file->writing);
}

void page_file_lock(struct page_file *file)
{
	note_lock(NULL, file);
	if (pthread_mutex_trylock(&file->mutex) != 0) {
		file->waiting++;
		pthread_mutex_lock(&file->mutex);
		file->waiting--;
	}
}

void page_file_lock_last(struct page_file *file)
{
	note_lock(NULL, file);
	for (int i = 0; i < MOST_YIELDS && file->waiting > 0; i++) {
		sched_yield();
	}
	pthread_mutex_lock(&file->mutex);
}

void page_file_unlock(struct page_file *file)
{
	note_lock(file, NULL);
	pthread_mutex_unlock(&file->mutex);
}

bool page_file_is_in_use(const struct page_file *file, slot_ref ref)
{
	CHECK_RULE(10, page_file_is_locked(file));
	const uint32_t slot = slot_of(ref);
	return (ref & 1) != 0 && slot < file->slots && file->users[slot] != 0 && file->users[slot] != HOLE;
}

void page_file_claim(struct page_file *file, slot_ref ref)
{
	CHECK_RULE(10, page_file_is_locked(file));
	ASSERT_RULE(2, (ref & 1) != 0 && slot_of(ref) < file->slots);
	uint16_t *users = &file->users[slot_of(ref)];
	if (*users == HOLE) {
		file->holes--;
		*users = 0;
	}
	if (*users != COUNTLESS && (*users)++ == 0) {
		file->used++;
	}
}

void page_file_hold(struct page_file *file, slot_ref ref)
{
	ASSERT_RULE(2, page_file_is_in_use(file, ref));
	page_file_claim(file, ref);
}

void page_file_release(struct page_file *file, slot_ref ref)
{
	ASSERT_RULE(1, page_file_is_in_use(file, ref));
	const uint32_t slot = slot_of(ref);
	if (file->users[slot] != COUNTLESS && --file->users[slot] == 0) {
		file->used--;
		file->lowest_free = slot < file->lowest_free ? slot : file->lowest_free;
		damage_list_remove_slot(&file->damaged, slot);
		slot_cache_drop(&file->cache, slot);
	}
}

void page_file_borrow(struct page_file *file, slot_ref ref)
{
	page_file_hold(file, ref);
	file->lent++;
}

void page_file_give_back(struct page_file *file, slot_ref ref)
{
	CHECK_RULE(1, file->lent > 0);
	page_file_release(file, ref);
	file->lent--;
}

static uint32_t find_free_slot(struct page_file *file)
{
	uint32_t slot = file->used < file->slots ? file->lowest_free : file->slots;
	while (slot < file->slots && file->users[slot] != 0 && file->users[slot] != HOLE) {
		slot++;
	}
	if (slot == file->slots) {
		if (slot % COUNTERS_AT_ONCE == 0) {
			file->users = awaited_realloc(file->users, (slot + (size_t)COUNTERS_AT_ONCE) * sizeof *file->users);
		}
		file->users[file->slots++] = 0;
	}
	file->lowest_free = slot + 1;
	return slot;
}

int page_file_write(struct page_file *file, const uint8_t *pages, unsigned count, slot_ref refs[])
{
	for (unsigned i = 0; i < count; i++) {
		refs[i] = ref_to(0, pages + (size_t)i * SLOT_SIZE);
	}
	lock_writing(file);
	page_file_lock(file);
	for (unsigned i = 0; i < count; i++) {
		refs[i] |= find_free_slot(file) << 1;
		ASSERT_RULE(3, !page_file_is_in_use(file, refs[i]));
		ASSERT_RULE(4, !slot_cache_has(&file->cache, slot_of(refs[i])));
		page_file_claim(file, refs[i]);
	}
	file->lent += count;
	page_file_unlock(file);
	int error = 0;
	for (unsigned i = 0, run; error == 0 && i < count; i += run) {
		run = run_of(refs + i, count - i);
		error = file_write_all(file->fd, pages + (size_t)i * SLOT_SIZE, (size_t)run * SLOT_SIZE, offset_of(slot_of(refs[i])));
	}
	pthread_mutex_unlock(&file->writing);
	if (error != 0) {
		page_file_lock(file);
		for (unsigned i = 0; i < count; i++) {
			page_file_give_back(file, refs[i]);
		}
		page_file_unlock(file);
	}
	return error;
}

int page_file_sync(struct page_file *file, unsigned failed_syncs)
{
	lock_writing(file);
	int error = file->failed_syncs != failed_syncs ? EIO : 0;
	if (error == 0 && fdatasync(file->fd) != 0) {
		error = errno;
		file->failed_syncs++;
	}
	pthread_mutex_unlock(&file->writing);
	return error;
}

static void note_damage(struct page_file *file, slot_ref ref, int error)
{
	page_file_lock(file);
	damage_list_add(&file->damaged, (struct damage){ ref, error });
	page_file_unlock(file);
}

bool page_file_forget_damage(struct page_file *file, slot_ref ref)
{
	page_file_lock(file);
	const bool was_noted = damage_list_find(&file->damaged, ref) != NULL;
	damage_list_remove(&file->damaged, ref);
	page_file_unlock(file);
	return was_noted;
}

void page_file_copy_damage(struct page_file *file, struct damage_list *copy)
{
	page_file_lock(file);
	*copy = file->damaged;
	page_file_unlock(file);
}

static int read_checked(int fd, slot_ref ref, void *page)
{
	int error;
	do {
		error = file_read_all(fd, page, SLOT_SIZE, offset_of(slot_of(ref)));
	} while (shortage_retries(error));
	return error == 0 && ref_to(slot_of(ref), page) != ref ? EBADMSG : error;
}

/* Returns how many it has read. A file system that refuses the flag is like one that has nothing in its cache. */
static unsigned read_without_waiting(const struct page_file *file, slot_ref first, unsigned count, void *pages)
{
	const struct iovec target = { pages, (size_t)count * SLOT_SIZE };
	const long bytes = syscall(SYS_preadv2, (long)file->fd, &target, 1L, offset_of(slot_of(first)), 0L, (long)WITHOUT_WAITING);
	return bytes > 0 ? (unsigned)(bytes / SLOT_SIZE) : 0;
}

int page_file_read(struct page_file *file, slot_ref ref, void *page, bool may_wait)
{
	CHECK_RULE(10, !page_file_is_locked(file));
	if (!may_wait) {
		return read_without_waiting(file, ref, 1, page) == 1 && ref_to(slot_of(ref), page) == ref ? 0 : EAGAIN;
	}
	const int error = read_checked(file->fd, ref, page);
	if (error != 0) {
		note_damage(file, ref, error);
	}
	return error;
}

void page_file_fill_window(struct page_file *file, slot_ref ref, unsigned count, struct slot_window *window)
{
	CHECK_RULE(10, !page_file_is_locked(file));
	window->first = slot_of(ref);
	window->count = read_without_waiting(file, ref, count, window->pages);
}

bool slot_window_has(const struct slot_window *window, slot_ref ref)
{
	return slot_of(ref) - window->first < window->count;
}

bool slot_window_take(const struct slot_window *window, slot_ref ref, void *page)
{
	return slot_window_has(window, ref) && ref_to(slot_of(ref), memcpy(page, window->pages[slot_of(ref) - window->first], SLOT_SIZE)) == ref;
}

void page_file_read_ahead(struct page_file *file, const slot_ref refs[], unsigned count)
{
	CHECK_RULE(10, !page_file_is_locked(file));
	for (unsigned i = 0, run; i < count; i += run) {
		run = run_of(refs + i, count - i);
		posix_fadvise(file->fd, offset_of(slot_of(refs[i])), offset_of(run), POSIX_FADV_WILLNEED);
	}
}

void page_file_verify(struct page_file *file, const slot_ref refs[], unsigned count, uint8_t *pages, int errors[])
{
	CHECK_RULE(10, !page_file_is_locked(file));
	for (unsigned i = 0; i < count;) {
		const unsigned run = run_of(refs + i, count - i);
		const int error =
		    file_read_all(file->direct_fd, pages + (size_t)i * SLOT_SIZE, (size_t)run * SLOT_SIZE, offset_of(slot_of(refs[i])));
		const int fd = error == EBADF || error == EINVAL ? file->fd : file->direct_fd;
		for (const unsigned end = i + run; i < end; i++) {
			uint8_t *page = pages + (size_t)i * SLOT_SIZE;
			errors[i] = error == 0 && ref_to(slot_of(refs[i]), page) == refs[i] ? 0 : read_checked(fd, refs[i], page);
		}
	}
}

bool page_file_repair(struct page_file *file, slot_ref ref, const void *content, int damage)
{
	const unsigned failed_syncs = file->failed_syncs;
	const bool is_repaired = content != NULL && ref_to(slot_of(ref), content) == ref &&
				 file_write_all(file->fd, content, SLOT_SIZE, offset_of(slot_of(ref))) == 0 &&
				 page_file_sync(file, failed_syncs) == 0;
	if (is_repaired) {
		page_file_forget_damage(file, ref);
	} else {
		note_damage(file, ref, damage);
	}
	return is_repaired;
}

static uint32_t needless_slots(const struct page_file *file)
{
	const uint32_t free_slots = file->slots - file->used - file->holes;
	const uint32_t spare = file->keeps_no_spare ? 0 : file->used / 8 + SPARE_SLOTS;
	return free_slots > spare ? free_slots - spare : 0;
}

/* Marks the last free slots before `*end` as a hole, and returns their number. `*end` becomes the first of them. */
static uint32_t mark_hole(struct page_file *file, uint32_t *end)
{
	uint32_t count = 0;
	page_file_lock_last(file);
	if (needless_slots(file) > 0) {
		*end = *end < file->slots ? *end : file->slots;
		while (*end > 0 && file->users[*end - 1] != 0) {
			--*end;
		}
		for (; count < LARGEST_HOLE && *end > 0 && file->users[*end - 1] == 0; count++) {
			file->users[--*end] = HOLE;
		}
		file->holes += count;
	}
	page_file_unlock(file);
	return count;
}

void page_file_trim(struct page_file *file)
{
	uint32_t end = UINT32_MAX;
	uint32_t count = 1;
	for (int i = 0; i < HOLES_AT_ONCE && count > 0; i++) {
		lock_writing(file);
		count = mark_hole(file, &end);
		if (count > 0) {
			/* If this fails, the slots keep their space until they are used again. */
			fallocate(file->fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, offset_of(end), offset_of(count));
		}
		pthread_mutex_unlock(&file->writing);
	}
}

void page_file_trim_all(struct page_file *file)
{
	page_file_lock(file);
	file->keeps_no_spare = true;
	page_file_unlock(file);
	while (page_file_meters(file).needs_trim) {
		page_file_trim(file);
	}
}

void page_file_fit_cache(struct page_file *file, uint64_t most)
{
	page_file_lock(file);
	const uint64_t tables = file->chunks * SLOT_SIZE + file->slots * sizeof *file->users;
	const uint64_t least = file->room / LEAST_PART_FOR_CACHE;
	const uint64_t planned = tables < file->room - least ? file->room - tables : least;
	const uint64_t allowed = most > least / 2 ? most : least / 2;
	slot_cache_fit(&file->cache, pages_in(planned < allowed ? planned : allowed));
	page_file_unlock(file);
}

struct page_file_meters page_file_meters(struct page_file *file)
{
	page_file_lock(file);
	const struct page_file_meters meters = {
		.used_bytes = (uint64_t)file->used * SLOT_SIZE,
		.cache_bytes = (uint64_t)file->cache.used * SLOT_SIZE,
		.cache_limit = (uint64_t)file->cache.capacity * SLOT_SIZE,
		.hits = file->hits,
		.misses = file->misses,
		.damaged = file->damaged.count,
		.damage_additions = file->damaged.additions,
		.needs_trim = needless_slots(file) > 0,
	};
	page_file_unlock(file);
	return meters;
}

const char *page_file_error(int error)
{
	return error == EBADMSG || error == ESTALE ? "a checksum is wrong" : error == ENODATA ? "the file is too short" : strerror(error);
}
