#ifndef DQLITE4J_DISK_H
#define DQLITE4J_DISK_H

/* A directory for the test, and a model of the disk below its page file: what is not synced can be lost or torn. */

#include <sys/types.h>

#include "random.h"
#include "storage/page_file.h"

/* The directory of this process, in TMPDIR. It goes when the process ends normally. */
const char *disk_directory(void);

/* Opens the page file with room for so many pages in memory. The first one makes it empty. */
void disk_create(struct page_file *file, uint32_t room);
void disk_open(struct page_file *file, uint32_t room);

/* Closes it, when no slot may have a user any more. */
void disk_close(struct page_file *file);

/* From now on, remembers what each slot had at the last sync. This is for tests with one thread. */
void disk_watch(struct page_file *file);

/* Undoes some of the changes since then, and stops watching. */
void disk_lose_power(struct random *random);

/* Flips a bit of a slot. */
void disk_damage(const struct page_file *file, slot_ref ref, struct random *random);

/* For faults.c. A sync that fails loses writes at random, and Linux does not try them again. */
void disk_note_change(int fd, off_t offset, off_t size);
void disk_note_hole(int fd, off_t offset, off_t size);
void disk_note_sync(int fd, struct random *losses);

#endif
