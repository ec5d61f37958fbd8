#ifndef DQLITE4J_PAGE_TABLE_H
#define DQLITE4J_PAGE_TABLE_H

/*
 * The pages of one database at one moment. For each, the table has its content if no snapshot has stored it yet, or else its slot.
 *
 * Tables are copied on write, in chunks. The copy for a snapshot, a backup or a branch of 1 GB is 512 pointers to shared chunks.
 * If a commit then changes a page, the database gets its own copy of that one chunk. So a copy needs no lock of SQLite, and keeps
 * its slots from being reused for as long as it exists.
 *
 * Many threads may read a table, or one may change it. Only a page that gets its own content again may be written while others read.
 * Pages are numbered from 1. The functions take the lock of the file.
 */

#include <stddef.h>

#include "page_file.h"

enum { CHUNK_PAGES = SLOT_SIZE / sizeof(slot_ref) };

/* Its content never changes. */
struct page {
	unsigned users;
	bool is_durable;
	slot_ref stored; /* 0 until it is written */
	uint8_t *content;
	queue among_durable;
};

struct chunk {
	unsigned users;
	unsigned in_memory; /* how many of its pages */
	unsigned scrubbed;  /* the last pass that has verified it */
	bool is_durable;
	queue among_all;
	queue unsettled;    /* while it has pages in memory */
	slot_ref stored;    /* 0 until it is written */
	/* A slot_ref, a pointer to a page, or 0 for a page of zeros that SQLite has never written */
	uint64_t entries[CHUNK_PAGES];
};

struct page_table {
	struct page_file *file;
	uint32_t page_size; /* only tests of the VFS have another one than that of a slot */
	uint32_t count;
	struct chunk **chunks;
	struct page *first; /* stays in memory, because the thread of Raft reads the header in it */
};

static inline uint32_t chunks_for(uint32_t pages)
{
	return pages / CHUNK_PAGES + (pages % CHUNK_PAGES != 0);
}

/* Returns NULL unless the page of an entry is in memory. */
static inline struct page *page_in(uint64_t entry)
{
	return (entry & 1) == 0 ? (struct page *)(uintptr_t)entry : NULL;
}

/* Takes over memory from sqlite3_malloc. The caller is the page's one user. */
struct page *page_adopt(uint8_t *content);
void page_release(struct page_file *file, struct page *page);

/* After the sync of their slots, these two make a page or chunk the user of its slot. They need the lock. */
void page_set_durable(struct page_file *file, struct page *page);
void chunk_set_durable(struct page_file *file, struct chunk *chunk);

struct page_table page_table_copy(const struct page_table *table);

/* New pages are zeros. A table without pages has no memory, so 0 frees it. */
void page_table_resize(struct page_table *table, uint32_t count);

/* These three grow the table if needed. The first shares a page, and the second copies its content if it gets the memory. */
void page_table_put(struct page_table *table, uint32_t number, struct page *page);
bool page_table_write(struct page_table *table, uint32_t number, const void *content);

/* Takes over a slot with this content, which the caller has borrowed. */
void page_table_put_stored(struct page_table *table, uint32_t number, slot_ref ref, const void *content);

/*
 * Says that a page in a damaged slot now has another content, of which only the checksum is known. The reference keeps the slot,
 * so reading it fails until the page is mended. Returns false if the page is in no slot.
 */
bool page_table_put_unknown(struct page_table *table, uint32_t number, uint32_t checksum);

/* Appends the stored chunk with the next `count` pages. `twin` is the same chunk in another table, or NULL. Returns 0 or an errno. */
int page_table_load_chunk(struct page_table *table, uint32_t count, slot_ref ref, struct chunk *twin);

/* Returns 0 unless the page exists and has left the memory of the table. This one needs the lock. */
slot_ref page_table_slot(const struct page_table *table, uint32_t number);

enum page_read {
	READ_IF_QUICK, /* fails with EAGAIN where it would wait for the disk */
	READ_AFTER_ALL,
	READ_ONCE, /* for work on all pages, which leaves the cache as it is */
	READ_IN_PASSING = 4, /* added to one of the first two: the page only takes free room in the cache, and does not count as used */
};

/* Returns 0 or an errno. */
int page_table_read(const struct page_table *table, uint32_t number, void *content, enum page_read how);

/* The same, but takes the slots of the next pages along if it needs the file. The window may be NULL. */
int page_table_read_through(const struct page_table *table, uint32_t number, void *content, enum page_read how, struct slot_window *window);

/* Has the system read up to a chunk's number of pages in the background. */
void page_table_read_ahead(const struct page_table *table, uint32_t first, uint32_t count);

/* The bytes of memory that no other table shares */
uint64_t page_table_own_memory(const struct page_table *table);

/* In all tables, moves the pages that have become durable to the cache. */
void page_tables_settle(struct page_file *file);

#endif
