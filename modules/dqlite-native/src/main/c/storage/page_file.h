#ifndef DQLITE4J_PAGE_FILE_H
#define DQLITE4J_PAGE_FILE_H

/*
 * The file `pages` of a node, which is a row of slots. A slot is written while it is free, and does not change while it has users.
 * The file has no header and no list of free slots: a start counts the users again, from the tables of the snapshots.
 *
 * The lock guards all that is in memory, the tables of page_table.h too. Nobody holds it during a call to the disk.
 * rules.h has all rules.
 */

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

#include "damage_list.h"
#include "slot_cache.h"
#include "src/lib/queue.h"

#define PAGE_FILE_NAME "pages"

/* In place of a number of users. A slot that has had too many to count stays in use until the next start. */
enum { COUNTLESS = 0xfffe, HOLE = 0xffff };

enum { WINDOW_SLOTS = 16 };

/* Adjoining slots as one call has read them. They may be free by now, or damaged, so each is checked when it is taken. */
struct slot_window {
	uint32_t first;
	uint32_t count;
	uint8_t pages[WINDOW_SLOTS][SLOT_SIZE];
};

struct page_file_meters {
	uint64_t used_bytes;  /* of slots that have users */
	uint64_t cache_bytes; /* of pages in the cache */
	uint64_t cache_limit;
	uint64_t hits;
	uint64_t misses;
	unsigned damaged; /* slots that could not be read, and still have users */
	unsigned damage_additions;
	bool needs_trim;
};

struct page_file {
	int fd;
	int direct_fd; /* reads past the cache of the system; -1 if the file system can't */

	pthread_mutex_t writing; /* is held while free slots are written or returned, and during a sync */
	atomic_uint failed_syncs;
	atomic_bool is_storing_pages;

	pthread_mutex_t mutex;
	atomic_uint waiting; /* for the mutex */
	uint16_t *users;
	uint32_t slots;
	uint32_t used;
	uint32_t holes;       /* free slots that take no space */
	bool keeps_no_spare;
	uint32_t lowest_free; /* none before it is free */
	uint64_t lent;        /* uses by threads, which no table has */
	struct slot_cache cache;
	uint64_t room; /* bytes for the cache and the tables */
	uint64_t chunks;
	queue all_chunks;
	queue unsettled_chunks; /* those with pages in memory */
	queue durable_pages;    /* that are still in memory */
	uint64_t hits;
	uint64_t misses;
	struct damage_list damaged;
};

/* Until it is opened, its tables have all their pages in memory. */
void page_file_init(struct page_file *file);
void page_file_close(struct page_file *file);

/* Opens or creates it, with all slots free. Like the other functions here, it returns 0 or an errno. */
int page_file_open(struct page_file *file, const char *directory, uint64_t room);

void page_file_lock(struct page_file *file);
void page_file_unlock(struct page_file *file);

/* For long work in many steps, which would otherwise take the lock again before a waiting thread has woken up */
void page_file_lock_last(struct page_file *file);

/* Whether this thread holds the lock. Only a checked build knows that. */
bool page_file_is_locked(const struct page_file *file);

/* Needs the lock. */
bool page_file_is_in_use(const struct page_file *file, slot_ref ref);

/* These need the lock, and add or remove a user that is a page, a chunk or an entry. Only for the first may the slot be free. */
void page_file_claim(struct page_file *file, slot_ref ref);
void page_file_hold(struct page_file *file, slot_ref ref);
void page_file_release(struct page_file *file, slot_ref ref);

/* The same for a thread that keeps a slot for a while without a table */
void page_file_borrow(struct page_file *file, slot_ref ref);
void page_file_give_back(struct page_file *file, slot_ref ref);

/* Writes adjoining pages to free slots, which the caller has then borrowed unless this fails. */
int page_file_write(struct page_file *file, const uint8_t *pages, unsigned count, slot_ref refs[]);

/*
 * Makes all writes durable. Linux reports a lost write to only one sync, which may be that of another writer. So this also fails if
 * `failed_syncs` is no longer what it was before the caller's first write.
 */
int page_file_sync(struct page_file *file, unsigned failed_syncs);

/* Reads a slot from the file, and notes if it is damaged. Unless it may wait for the disk, it can fail with EAGAIN. */
int page_file_read(struct page_file *file, slot_ref ref, void *page, bool may_wait);

/* Reads so many slots from this one on, as far as that needs no wait for the disk. */
void page_file_fill_window(struct page_file *file, slot_ref ref, unsigned count, struct slot_window *window);

bool slot_window_has(const struct slot_window *window, slot_ref ref);

/* Returns false unless the window has the slot with the right content. */
bool slot_window_take(const struct slot_window *window, slot_ref ref, void *page);

/* Asks the system to read these slots in the background. */
void page_file_read_ahead(struct page_file *file, const slot_ref refs[], unsigned count);

/* Reads slots from the disk itself, into a buffer that is aligned to a slot. Sets 0 or an errno for each, and notes nothing. */
void page_file_verify(struct page_file *file, const slot_ref refs[], unsigned count, uint8_t *pages, int errors[]);

/* Writes the right content over a damaged slot. Without that content, or if that fails, it notes the damage and returns false. */
bool page_file_repair(struct page_file *file, slot_ref ref, const void *content, int damage);

/* Returns whether the damage was noted. */
bool page_file_forget_damage(struct page_file *file, slot_ref ref);

void page_file_copy_damage(struct page_file *file, struct damage_list *copy);

/* Returns a portion of the free slots to the file system. Some stay, because the next snapshot would take them again. */
void page_file_trim(struct page_file *file);

/* Returns all free slots, when the file is about to be closed. */
void page_file_trim_all(struct page_file *file);

/* Gives the cache the room that the tables leave, up to `most` bytes. It always keeps a little. */
void page_file_fit_cache(struct page_file *file, uint64_t most);

struct page_file_meters page_file_meters(struct page_file *file);

/* Like strerror, for the errors of this file */
const char *page_file_error(int error);

#endif
