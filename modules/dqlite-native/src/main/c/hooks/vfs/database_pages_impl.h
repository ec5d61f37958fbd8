#ifndef DQLITE4J_DATABASE_PAGES_IMPL_H
#define DQLITE4J_DATABASE_PAGES_IMPL_H

/* Keeps the main file of a database in a page_table. It becomes a part of vfs.c, where the fields of a database are known. */

#include "database_pages.h"
#include "hooks/statements/cold_reads.h"

/* Other threads ask for the size without a lock of SQLite. */
static void database_pages_publish_size(struct vfsDatabase *d)
{
	mtx_lock(&d->mtx);
	d->n_pages = d->table.count;
	mtx_unlock(&d->mtx);
}

/* A frame shares its page with the tables, so a page that a snapshot has found in the WAL is not written again after a checkpoint. */
static void database_pages_add_wal(struct vfsDatabase *d, struct page_table *table)
{
	if (d->wal.n_frames == 0) {
		return;
	}
	page_table_resize(table, vfsFrameGetDatabaseSize(d->wal.frames[d->wal.n_frames - 1]));
	for (unsigned i = 0; i < d->wal.n_frames; i++) {
		struct vfsFrame *frame = d->wal.frames[i];
		if (vfsFrameGetPageNumber(frame) <= table->count) {
			frame->file = table->file;
			frame->shared = frame->shared != NULL ? frame->shared : page_adopt(frame->page);
			page_table_put(table, vfsFrameGetPageNumber(frame), frame->shared);
			pulse_after(table->page_size);
		}
	}
}

/* Does the writes of the checkpoint that SQLite is about to make, without copying a page. */
static void database_pages_checkpoint(struct vfsDatabase *d)
{
	database_pages_add_wal(d, &d->table);
	d->merged_pages += d->wal.n_frames;
	database_pages_publish_size(d);
}

/* Between its two calls, SQLite only reads a page of the WAL to write it. The checkpoint has all locks, so nobody else reads. */
static void database_pages_note_copying(struct vfsMainFile *f, bool has_begun)
{
	if (f->exclMask == VFS__CHECKPOINT_MASK) {
		f->database->wal.is_merged = has_begun;
	}
}

/* Apart from checkpoints, SQLite only writes the first page of a new database. */
static int database_pages_write(struct vfsMainFile *f, uint32_t number, uint32_t page_size, const void *content)
{
	struct page_table *table = &f->database->table;
	if (f->exclMask == VFS__CHECKPOINT_MASK) {
		return SQLITE_OK;
	}
	if (number > table->count + 1 || page_size > SLOT_SIZE) {
		return SQLITE_IOERR_WRITE;
	}
	table->page_size = page_size;
	if (!page_table_write(table, number, content)) {
		return SQLITE_NOMEM;
	}
	database_pages_publish_size(f->database);
	return SQLITE_OK;
}

static int database_pages_read(struct vfsDatabase *d, uint32_t number, void *target, size_t size, size_t offset)
{
	if (size == d->table.page_size) {
		return cold_reads_read(&d->table, number, target);
	}
	uint8_t page[SLOT_SIZE];
	const int rv = cold_reads_read(&d->table, number, page);
	if (rv == SQLITE_OK) {
		memcpy(target, page + offset, size);
	}
	return rv;
}

/* A node always gives a table. Lists of pages come from dqlite's tests of the VFS. */
static int vfsDatabaseRestore(struct vfsDatabase *d, const struct vfsSnapshot *snapshot)
{
	struct page_table old = d->table;
	const struct page_table empty = { .file = old.file, .page_size = old.page_size };
	struct page_table table = page_table_copy(snapshot->table != NULL ? snapshot->table : &empty);
	for (uint32_t i = 0; i < snapshot->page_count; i++) {
		page_table_write(&table, i + 1, snapshot->pages[i]);
	}
	if (table.count == 0) {
		return SQLITE_CORRUPT;
	}
	d->table = table;
	database_pages_publish_size(d);
	page_table_resize(&old, 0);
	return SQLITE_OK;
}

/* The same tests take such lists, of a database that has all its pages in memory. */
static void *database_pages_content(const struct vfsDatabase *d, uint32_t i)
{
	static uint8_t zeros[SLOT_SIZE];
	PRE(d->table.file->fd < 0);
	const struct page *page = i < d->table.count ? page_in(d->table.chunks[i / CHUNK_PAGES]->entries[i % CHUNK_PAGES]) : NULL;
	return page != NULL ? page->content : zeros;
}

struct page_file *database_pages_file(sqlite3_vfs *vfs)
{
	return &((struct vfs *)vfs->pAppData)->file;
}

struct page_table database_pages_copy(sqlite3_vfs *vfs, const char *name)
{
	struct vfsDatabase *d = vfsDatabaseLookup(vfs->pAppData, name);
	if (d == NULL) {
		return (struct page_table){ .file = database_pages_file(vfs) };
	}
	struct page_table copy = page_table_copy(&d->table);
	database_pages_add_wal(d, &copy);
	return copy;
}

bool database_pages_are_in_wal(sqlite3_vfs *vfs, const char *name)
{
	const struct vfsDatabase *d = vfsDatabaseLookup(vfs->pAppData, name);
	return d != NULL && d->wal.n_frames > 0;
}

const struct page_table *database_pages_table(sqlite3_vfs *vfs, const char *name)
{
	const struct vfsDatabase *d = vfsDatabaseLookup(vfs->pAppData, name);
	return d != NULL ? &d->table : NULL;
}

bool database_pages_replace(sqlite3_vfs *vfs, const char *name, uint32_t number, const void *content)
{
	return page_table_write(&vfsDatabaseLookup(vfs->pAppData, name)->table, number, content);
}

uint32_t database_pages_count(sqlite3_vfs *vfs, const char *name)
{
	const struct vfsDatabase *d = vfsDatabaseLookup(vfs->pAppData, name);
	if (d == NULL) {
		return 0;
	}
	return d->wal.n_frames > 0 ? vfsFrameGetDatabaseSize(d->wal.frames[d->wal.n_frames - 1]) : d->table.count;
}

uint32_t database_pages_count_after(sqlite3_vfs *vfs, const char *name, const struct vfsTransaction *entry)
{
	for (uint32_t i = entry->n_pages; i-- > 0;) {
		if (entry->page_numbers[i] == 1) {
			const uint32_t count = ByteGetBe32((const uint8_t *)entry->pages[i] + VFS__IN_HEADER_DATABASE_SIZE_OFFSET);
			return count > 0 ? count : 1;
		}
	}
	return database_pages_count(vfs, name);
}

/* A follower has no index of its WAL. So this makes one pass, and counts the missing pages by a hash to skip most frames. */
void database_pages_find_in_wal(sqlite3_vfs *vfs, const char *name, const uint64_t numbers[], uint32_t count, const void *found[])
{
	enum { BUCKETS = 2048 };
	uint16_t missing[BUCKETS] = { 0 };
	for (uint32_t i = 0; i < count; i++) {
		found[i] = NULL;
		missing[numbers[i] % BUCKETS]++;
	}
	const struct vfsDatabase *d = vfsDatabaseLookup(vfs->pAppData, name);
	for (unsigned place = d != NULL ? d->wal.n_frames : 0, left = count; place > 0 && left > 0; place--) {
		struct vfsFrame *frame = d->wal.frames[place - 1];
		const uint32_t number = vfsFrameGetPageNumber(frame);
		for (uint32_t i = 0; missing[number % BUCKETS] > 0 && i < count; i++) {
			if (numbers[i] == number && found[i] == NULL) {
				found[i] = frame->page;
				missing[number % BUCKETS]--;
				left--;
			}
		}
	}
}

uint32_t database_pages_user_version(sqlite3_vfs *vfs, const char *name)
{
	enum { USER_VERSION_OFFSET = 60 };
	const struct vfsDatabase *d = vfsDatabaseLookup(vfs->pAppData, name);
	const uint8_t *page = d != NULL ? newest_first_page(d) : NULL;
	return page != NULL ? ByteGetBe32(page + USER_VERSION_OFFSET) : 0;
}

#endif
