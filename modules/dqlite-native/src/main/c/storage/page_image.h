#ifndef DQLITE4J_PAGE_IMAGE_H
#define DQLITE4J_PAGE_IMAGE_H

/*
 * The tables of all databases at one entry of the log: the content of a snapshot. It does not change once it is shared.
 *
 * A snapshot is a word with its format, one with the number of databases, and for each its name, two sizes, and more bytes:
 *
 *   WHOLE_SNAPSHOT, as dqlite stores and sends it: the sizes of the database and of its WAL, and both of these.
 *   PAGED_SNAPSHOT: the sizes of the database and of what follows, and the slot_ref of each chunk of its table.
 */

#include "page_table.h"

enum snapshot_format { WHOLE_SNAPSHOT = 1, PAGED_SNAPSHOT = 2 };

struct named_table {
	char *name;
	struct page_table table;
};

struct page_image {
	atomic_uint users;
	struct page_file *file;
	bool was_whole; /* it was read from a WHOLE_SNAPSHOT */
	size_t count;
	struct named_table *databases;
};

/* The caller is its one user. */
struct page_image *page_image_create(struct page_file *file);

/* Takes over a table, and returns its place, which is valid until the next call. */
struct page_table *page_image_add(struct page_image *image, const char *name, struct page_table table);

/* Returns NULL if it has no such database. */
const struct page_table *page_image_find(const struct page_image *image, const char *name);

struct page_image *page_image_share(struct page_image *image);

/* The image may be NULL. */
void page_image_release(struct page_image *image);

/*
 * Writes the pages and chunks that have no slot yet, and syncs as page_file_sync does. Returns 0 or an errno. After a failure they
 * have no slots again. Only one image with pages in memory may be stored at a time.
 */
int page_image_store(struct page_image *image, unsigned failed_syncs);

/* The bytes of the image as a snapshot */
uint64_t page_image_size(const struct page_image *image, enum snapshot_format format);

/* These two encode what comes before the databases, and before the bytes of one. They return the end. */
uint8_t *page_image_put_header(const struct page_image *image, enum snapshot_format format, uint8_t *target);
uint8_t *page_image_put_name(const struct named_table *database, enum snapshot_format format, uint8_t *target);

/* Returns a stored image as a PAGED_SNAPSHOT, for the caller to free. */
uint8_t *page_image_encode(const struct page_image *image);

#endif
