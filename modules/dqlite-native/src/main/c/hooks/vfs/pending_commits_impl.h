#ifndef DQLITE4J_PENDING_COMMITS_IMPL_H
#define DQLITE4J_PENDING_COMMITS_IMPL_H

/* Implements pending_commits.h. It becomes a part of vfs.c. The pending frames follow the others in the same array. */

#include "pending_commits.h"

/* It stays the same while a connection has the write lock. Any thread may ask. */
static unsigned pending_log_length(struct vfsWal *wal)
{
	mtx_lock(&wal->mtx);
	const unsigned length = wal->n_frames + wal->n_pending;
	mtx_unlock(&wal->mtx);
	return length;
}

struct new_commit pending_examine(struct vfsMainFile *file)
{
	struct vfsWal *wal = &file->database->wal;
	if (!has_write_lock(file) || wal->n_tx == 0 || (vfsFrameGetDatabaseSize(wal->tx[wal->n_tx - 1]) == 0 && wal->spill.committed == 0)) {
		return (struct new_commit){ 0 };
	}
	const struct index_header header = wal_index_header(file->mappedShmRegions.ptr[0]);
	return (struct new_commit){
		.pages = wal->n_tx + wal->spill.committed,
		.log_length = pending_log_length(wal),
		.deletes_database = wal_index_is_void(&header),
	};
}

bool pending_add(struct vfsMainFile *file)
{
	struct vfsWal *wal = &file->database->wal;
	struct vfsShm *shm = &file->database->shm;
	mtx_lock(&wal->mtx);
	const unsigned length = wal->n_frames + wal->n_pending;
	struct vfsFrame **frames = sqlite3_realloc64(wal->frames, sizeof *frames * (length + wal->n_tx));
	if (frames != NULL) {
		memcpy(frames + length, wal->tx, sizeof *frames * wal->n_tx);
		wal->frames = frames;
		wal->n_pending += wal->n_tx;
	}
	mtx_unlock(&wal->mtx);
	if (frames == NULL) {
		return false;
	}
	sqlite3_free(wal->tx);
	wal->tx = NULL;
	wal->n_tx = 0;

	mtx_lock(&shm->mtx);
	shm->headers.newest = wal_index_header(file->mappedShmRegions.ptr[0]);
	mtx_unlock(&shm->mtx);
	vfsShmUnlock(shm, VFS__WAL_WRITE_LOCK, 1, true);
	file->exclMask &= (uint16_t) ~(1 << VFS__WAL_WRITE_LOCK);
	return true;
}

/* The index keeps their entries behind its end. The next writer removes them, as after a crash. */
static void drop_abandoned(struct vfsDatabase *database)
{
	struct vfsWal *wal = &database->wal;
	if (!wal->is_abandoned || database->shm.headers.writer != NULL) {
		return;
	}
	mtx_lock(&database->shm.mtx);
	database->shm.headers.durable = wal_index_return_to(&database->shm.headers.durable, &database->shm.headers.newest);
	database->shm.headers.newest = database->shm.headers.durable;
	mtx_unlock(&database->shm.mtx);
	mtx_lock(&wal->mtx);
	while (wal->n_pending > 0) {
		vfsFrameDestroy(wal->frames[wal->n_frames + --wal->n_pending]);
	}
	mtx_unlock(&wal->mtx);
	wal->is_abandoned = false;
}

void pending_show(struct vfsMainFile *file, bool shown)
{
	struct vfsShm *shm = &file->database->shm;
	if (shown == (shm->headers.writer == &file->base)) {
		return;
	}
	mtx_lock(&shm->mtx);
	shm->headers.writer = shown ? &file->base : NULL;
	mtx_unlock(&shm->mtx);
	drop_abandoned(file->database);
}

static int compare_numbers(const void *a, const void *b)
{
	const uint64_t first = *(const uint64_t *)a;
	const uint64_t second = *(const uint64_t *)b;
	return (first > second) - (first < second);
}

bool pending_pages(struct vfsMainFile *file, struct vfsTransaction *pages, struct pending_end *end)
{
	const struct vfsWal *wal = &file->database->wal;
	struct vfsFrame **frames = wal->frames + wal->n_frames;
	const unsigned count = wal->n_pending;
	uint64_t *numbers = sqlite3_malloc64(sizeof *numbers * count);
	*pages = (struct vfsTransaction){ .page_numbers = numbers, .pages = sqlite3_malloc64(sizeof(void *) * count) };
	if (numbers == NULL || pages->pages == NULL) {
		return false;
	}
	/* Sorted by page, and then by position in the log */
	for (unsigned i = 0; i < count; i++) {
		numbers[i] = (uint64_t)vfsFrameGetPageNumber(frames[i]) << 32 | i;
	}
	qsort(numbers, count, sizeof *numbers, compare_numbers);
	const uint32_t size = vfsFrameGetDatabaseSize(frames[count - 1]);
	for (unsigned i = 0; i < count && numbers[i] >> 32 <= size; i++) {
		if (i + 1 == count || numbers[i + 1] >> 32 != numbers[i] >> 32) {
			pages->pages[pages->n_pages] = frames[(uint32_t)numbers[i]]->page;
			numbers[pages->n_pages++] = numbers[i] >> 32;
		}
	}
	*end = (struct pending_end){ .log_length = wal->n_frames + count, .header = file->database->shm.headers.newest };
	return true;
}

void pending_confirm(struct vfsMainFile *file, const struct pending_end *end)
{
	struct vfsWal *wal = &file->database->wal;
	struct vfsShm *shm = &file->database->shm;
	mtx_lock(&wal->mtx);
	wal->n_pending -= end->log_length - wal->n_frames;
	wal->n_frames = end->log_length;
	mtx_unlock(&wal->mtx);
	mtx_lock(&shm->mtx);
	shm->headers.durable = end->header;
	mtx_unlock(&shm->mtx);
}

void pending_abandon(struct vfsMainFile *file)
{
	file->database->wal.is_abandoned = true;
	drop_abandoned(file->database);
}

bool pending_are_abandoned(const struct vfsMainFile *file)
{
	return file->database->wal.is_abandoned;
}

#endif
