#ifndef DQLITE4J_FILE_STATE_IMPL_H
#define DQLITE4J_FILE_STATE_IMPL_H

/* Implements file_state.h. It becomes a part of vfs.c, because only there the fields of a file are known. */

#include "file_state.h"

struct vfsMainFile *file_of(sqlite3 *conn)
{
	struct vfsMainFile *file = NULL;
	sqlite3_file_control(conn, NULL, SQLITE_FCNTL_FILE_POINTER, &file);
	dqlite_assert(file != NULL);
	return file;
}

bool file_awaits_own_entry(sqlite3 *conn)
{
	return file_of(conn)->state == POLLED;
}

void file_set_reading(sqlite3 *conn, bool reading)
{
	file_of(conn)->reading = reading;
}

struct file_state file_state_of(struct vfsMainFile *file)
{
	const struct vfsDatabase *newest = file->database->is_old ? vfsDatabaseLookup(file->vfs, file->database->name) : file->database;
	const uint64_t page_size = file->vfs->config->page_size;
	return (struct file_state){
		.has_read_lock = __atomic_load_n(&file->sharedMask, __ATOMIC_RELAXED) != 0,
		.is_committing = __atomic_load_n(&file->state, __ATOMIC_RELAXED) == POLLED,
		.database_size = ((uint64_t)newest->n_pages + newest->wal.n_frames) * page_size,
		.changes = (newest->merged_pages + newest->wal.n_frames) * page_size,
	};
}

/* Whether a statement that must not write asks for the write lock. Without a shared lock, it only recovers the index. */
static bool file_refuses_lock(const struct vfsMainFile *file, int lock, int flags)
{
	return file->reading && file->sharedMask != 0 && lock == VFS__WAL_WRITE_LOCK &&
	       flags == (SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE);
}

#endif
