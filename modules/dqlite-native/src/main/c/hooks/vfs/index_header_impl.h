#ifndef DQLITE4J_INDEX_HEADER_IMPL_H
#define DQLITE4J_INDEX_HEADER_IMPL_H

/*
 * Keeps the header of a connection's index up to date (wal_index.h). It becomes a part of vfs.c.
 *
 * After SQLite has taken a lock, it reads the header again, and starts over or refuses to write if it has changed. So the
 * header is renewed at every request for a lock, except while the connection writes it itself.
 */

static bool has_write_lock(const struct vfsMainFile *file)
{
	return (file->exclMask & (1 << VFS__WAL_WRITE_LOCK)) != 0;
}

/* Returns whether the index is in order. */
static bool header_renew(struct vfsMainFile *file)
{
	struct vfsShm *shm = &file->database->shm;
	mtx_lock(&shm->mtx);
	const struct index_header header = shm->headers.writer == &file->base ? shm->headers.newest : shm->headers.durable;
	mtx_unlock(&shm->mtx);
	if (file->mappedShmRegions.len > 0) {
		wal_index_set_header(file->mappedShmRegions.ptr[0], &header);
	}
	return !wal_index_is_void(&header);
}

/* The connection for which this thread last asked for a lock. SQLite only sleeps between two such requests of one statement. */
static _Thread_local struct vfsMainFile *locking_file;

/*
 * A reader that meets a checkpoint tries again, after ever longer sleeps. If it began each attempt with the header from before
 * its sleep, any commit in that time would fail the attempt, and a steady writer would fail them all ("locking protocol").
 */
static void header_renew_after_sleep(void)
{
	if (locking_file != NULL && !has_write_lock(locking_file)) {
		header_renew(locking_file);
	}
	locking_file = NULL;
}

/* For a connection that has the write lock. While commits are pending, it can only have rolled back. */
static void header_publish(struct vfsMainFile *file)
{
	struct vfsShm *shm = &file->database->shm;
	mtx_lock(&shm->mtx);
	if (file->mappedShmRegions.len > 0 && wal_index_is_same(&shm->headers.durable, &shm->headers.newest)) {
		shm->headers.durable = wal_index_header(file->mappedShmRegions.ptr[0]);
		shm->headers.newest = shm->headers.durable;
	}
	mtx_unlock(&shm->mtx);
}

static void header_invalidate(struct vfsShm *shm)
{
	mtx_lock(&shm->mtx);
	shm->headers.durable = (struct index_header){ 0 };
	shm->headers.newest = shm->headers.durable;
	mtx_unlock(&shm->mtx);
}

/*
 * Without a shared lock, the write lock is only wanted to rebuild the index. If another connection has done that meanwhile,
 * this one must not get in the way of a writer.
 */
static bool header_makes_lock_needless(struct vfsMainFile *file, int lock, int flags)
{
	return lock == VFS__WAL_WRITE_LOCK && flags == (SQLITE_SHM_LOCK | SQLITE_SHM_EXCLUSIVE) && file->sharedMask == 0 &&
	       file->mappedShmRegions.len > 0 && header_renew(file);
}

#endif
