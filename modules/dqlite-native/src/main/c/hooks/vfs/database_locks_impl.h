#ifndef DQLITE4J_DATABASE_LOCKS_IMPL_H
#define DQLITE4J_DATABASE_LOCKS_IMPL_H

/* Implements database_locks.h. It becomes a part of vfs.c, because only there the fields of a database are known. */

#include "database_locks.h"

bool database_is_locked(sqlite3_vfs *vfs, const char *name)
{
	struct vfsDatabase *database = vfsDatabaseLookup(vfs->pAppData, name);
	if (database == NULL) {
		return false;
	}
	bool is_locked = database->wal.n_pending > 0;
	mtx_lock(&database->shm.mtx);
	for (int i = 0; i < SQLITE_SHM_NLOCK; i++) {
		is_locked |= database->shm.lock[i] != 0;
	}
	mtx_unlock(&database->shm.mtx);
	return is_locked;
}

#endif
