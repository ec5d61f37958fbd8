#ifndef DQLITE4J_GENERATIONS_IMPL_H
#define DQLITE4J_GENERATIONS_IMPL_H

/* Implements generations.h. It becomes a part of vfs.c, where a generation is a vfsDatabase, and only the newest has its name. */

#include "generations.h"

/* Makes the index at least as long as what a connection has mapped of another. Only regions that are used take memory. */
static bool generation_extend_index(struct vfsShm *shm, off_t size)
{
	mtx_lock(&shm->mtx);
	while (shm->size < size) {
		if (ftruncate(shm->fd, size) == 0) {
			shm->size = size;
		} else if (!shortage_retries(errno)) {
			break;
		}
	}
	const bool is_extended = shm->size >= size;
	mtx_unlock(&shm->mtx);
	return is_extended;
}

static void generation_free(struct vfsDatabase *database)
{
	vfsDatabaseClose(database);
	sqlite3_free(database);
}

static struct vfsDatabase *generation_create(const char *name)
{
	struct vfsDatabase *database = sqlite3_malloc(sizeof *database);
	if (database == NULL || vfsDatabaseInit(database, name) != SQLITE_OK) {
		sqlite3_free(database);
		return NULL;
	}
	/* Otherwise its first reader would build the index, with the lock that the next writer needs. */
	database->shm.headers.durable = wal_index_empty_header();
	database->shm.headers.newest = database->shm.headers.durable;
	return database;
}

static bool generation_replace(struct vfs *all, struct vfsDatabase *old, struct page_table table, uint64_t changed_pages)
{
	struct vfsDatabase *new = generation_create(old->name);
	if (new == NULL) {
		return false;
	}
	new->table = (struct page_table){ .file = table.file };
	if (!generation_extend_index(&new->shm, (off_t)vfsGetMapSize())) {
		generation_free(new);
		return false;
	}
	new->table = table;
	new->n_pages = table.count;
	pthread_mutex_lock(&page_counts_mutex);
	new->counted_pages = old->counted_pages;
	pthread_mutex_unlock(&page_counts_mutex);
	new->merged_pages = old->merged_pages + old->wal.n_frames + changed_pages;
	for (unsigned i = 0; i < all->n_databases; i++) {
		all->databases[i] = all->databases[i] == old ? new : all->databases[i];
	}
	old->is_old = true;
	old->older = all->old_generations;
	all->old_generations = old;
	return true;
}

/* The caller has a connection open, so the old generation is freed when that follows or closes. */
bool generation_begin(sqlite3_vfs *vfs, const char *name, struct page_table table, uint64_t changed_pages)
{
	return generation_replace(vfs->pAppData, vfsDatabaseLookup(vfs->pAppData, name), table, changed_pages);
}

/* In place of a checkpoint that readers have prevented. If it fails, the WAL grows until the next commit tries again. */
static void generation_merge_wal(struct vfsMainFile *file)
{
	struct page_table table = page_table_copy(&file->database->table);
	database_pages_add_wal(file->database, &table);
	if (!generation_replace(file->vfs, file->database, table, 0)) {
		page_table_resize(&table, 0);
	}
}

static void generation_leave(struct vfsMainFile *file)
{
	struct vfsDatabase *old = file->database;
	if (!old->is_old) {
		return;
	}
	pending_show(file, false);
	file->database = vfsDatabaseLookup(file->vfs, old->name);
	file->database->open_count++;
	if (--old->open_count == 0) {
		struct vfsDatabase **link = &file->vfs->old_generations;
		while (*link != old) {
			link = &(*link)->older;
		}
		*link = old->older;
		generation_free(old);
	}
}

/* SQLite remembers the addresses of the index, so the new one is mapped in the place of the old. */
void generation_follow(sqlite3 *conn)
{
	struct vfsMainFile *file = file_of(conn);
	if (!file->database->is_old || file->sharedMask != 0 || file->exclMask != 0) {
		return;
	}
	generation_leave(file);
	struct vfsWalFile *wal;
	sqlite3_file_control(conn, NULL, SQLITE_FCNTL_JOURNAL_POINTER, &wal);
	if (wal->base.pMethods == &vfsWalFileMethods) {
		wal->database = file->database;
	}
	SHORTAGE_POLICY(shortage_waiting_policy());
	struct vfsShm *shm = &file->database->shm;
	const int regions = file->mappedShmRegions.len;
	const bool is_mapped = generation_extend_index(shm, (off_t)regions * VFS__WAL_INDEX_REGION_SIZE) &&
			       wal_index_remap(shm->fd, regions, vfsGetMapSize(), file->mappedShmRegions.ptr);
	dqlite_assert(is_mapped);
	header_renew(file);
}

bool generation_is_old(const struct vfsMainFile *file)
{
	return file->database->is_old;
}

/* A deleted database is freed with its last connection, which may still read an old generation. */
static bool generation_has_older(const struct vfsMainFile *file)
{
	const struct vfsDatabase *old = file->vfs->old_generations;
	while (old != NULL && strcmp(old->name, file->database->name) != 0) {
		old = old->older;
	}
	return old != NULL;
}

/* A transaction that has read an old generation can't write, as after any other commit. Without a shared lock, it only recovers the index. */
static bool generation_refuses_lock(const struct vfsMainFile *file, int lock, int flags)
{
	return file->database->is_old && file->sharedMask != 0 && lock == VFS__WAL_WRITE_LOCK && flags == (SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE);
}

uint64_t generations_measure(sqlite3_vfs *vfs)
{
	uint64_t bytes = 0;
	for (struct vfsDatabase *old = ((struct vfs *)vfs->pAppData)->old_generations; old != NULL; old = old->older) {
		old->later_memory = bytes;
		bytes += (uint64_t)old->wal.n_frames * SLOT_SIZE + page_table_own_memory(&old->table);
	}
	return bytes;
}

uint64_t generations_after(const struct vfsMainFile *file)
{
	return file->database->later_memory;
}

#endif
