#ifndef DQLITE4J_SPILLED_FRAMES_IMPL_H
#define DQLITE4J_SPILLED_FRAMES_IMPL_H

/*
 * Implements spilled_frames.h. It becomes a part of vfs.c.
 *
 * Of SQLite's header of a frame, only the number of the page is kept. Its checksums serve a recovery, which never reads these frames,
 * and the commit shows in the header of the index. So SQLite's pass that renews the checksums needs no disk.
 */

#include "hooks/statements/temporary_files.h"
#include "spilled_frames.h"

/* `index` counts from 1 within the temporary files. */
static uint64_t spilled_offset(uint32_t index, size_t size)
{
	return (index - 1) * (uint64_t)size;
}

void spill_files_close(struct spill_files files)
{
	temporary_file_close(files.pages);
	temporary_file_close(files.numbers);
}

static int spilled_frames_read(struct vfsWal *wal, unsigned index_in_wal, void *target, int size)
{
	if (size != SLOT_SIZE) {
		memset(target, 0, (size_t)size);
		return SQLITE_OK;
	}
	const uint32_t index = index_in_wal - pending_log_length(wal) - wal->n_tx;
	return temporary_file_result(temporary_file_read(wal->spill.files.pages, target, SLOT_SIZE, spilled_offset(index, SLOT_SIZE)));
}

/* SQLite writes a new frame as a header and then a page. To change a frame, it only writes the page. */
static int spilled_frames_write(struct vfsWalFile *file, uint32_t index, const void *source, int size)
{
	struct spilled_frames *spill = &file->database->wal.spill;
	if (spill->files.pages == NULL) {
		spill->files.pages = temporary_file_create(&file->vfs->temporary, FOR_TRANSACTION);
		spill->files.numbers = temporary_file_create(&file->vfs->temporary, FOR_JOURNAL);
	}
	if (size == VFS__FRAME_HEADER_SIZE) {
		spill->next_index = index;
		spill->next_number = ByteGetBe32(source);
		return SQLITE_OK;
	}
	int error = temporary_file_write(spill->files.pages, source, SLOT_SIZE, spilled_offset(index, SLOT_SIZE));
	if (error == 0 && spill->next_index == index) {
		error = temporary_file_write(spill->files.numbers, &spill->next_number, sizeof(uint32_t), spilled_offset(index, sizeof(uint32_t)));
	}
	spill->next_index = 0;
	if (index > spill->count) {
		__atomic_store_n(&spill->count, index, __ATOMIC_RELAXED);
	}
	return temporary_file_result(error);
}

uint32_t spilled_frames_count(const struct vfsMainFile *file)
{
	const struct vfsWal *wal = &file->database->wal;
	const uint32_t count = __atomic_load_n(&wal->spill.count, __ATOMIC_RELAXED);
	return count > 0 ? count + __atomic_load_n(&wal->n_tx, __ATOMIC_RELAXED) : 0;
}

/* When SQLite releases its write lock. Returns whether it has committed frames that are in the file, and otherwise drops these. */
static bool spilled_frames_end(struct vfsMainFile *file)
{
	struct vfsWal *wal = &file->database->wal;
	if (wal->spill.files.pages == NULL) {
		return false;
	}
	const struct index_header header = wal_index_header(file->mappedShmRegions.ptr[0]);
	const uint32_t in_memory = pending_log_length(wal) + wal->n_tx;
	if (wal_index_frames(&header) > in_memory) {
		wal->spill.committed = wal_index_frames(&header) - in_memory;
		return true;
	}
	spill_files_close(wal->spill.files);
	wal->spill = (struct spilled_frames){ 0 };
	wal_index_free_after(file->database->shm.fd, in_memory);
	return false;
}

bool spilled_commit_exists(const struct vfsMainFile *file)
{
	return has_write_lock(file) && file->database->wal.spill.committed > 0;
}

struct spilled_commit spilled_commit_take(struct vfsMainFile *file)
{
	struct vfsWal *wal = &file->database->wal;
	const struct index_header header = wal_index_header(file->mappedShmRegions.ptr[0]);
	const struct spilled_commit commit = {
		.database_size = wal_index_database_size(&header),
		.count = wal->n_tx + wal->spill.committed,
		.in_memory = wal->n_tx,
		.frames = wal->tx,
		.files = wal->spill.files,
	};
	wal->spill = (struct spilled_frames){ 0 };
	wal->tx = NULL;
	wal->n_tx = 0;
	wal_index_free_after(file->database->shm.fd, pending_log_length(wal));
	vfsShmUnlock(&file->database->shm, VFS__WAL_WRITE_LOCK, 1, true);
	file->exclMask &= (uint16_t) ~(1 << VFS__WAL_WRITE_LOCK);
	return commit;
}

int spilled_commit_next(struct spilled_commit *commit, uint64_t *number, void *page)
{
	if (commit->taken < commit->in_memory) {
		struct vfsFrame *frame = commit->frames[commit->taken++];
		*number = vfsFrameGetPageNumber(frame);
		memcpy(page, frame->page, SLOT_SIZE);
		vfsFrameDestroy(frame);
		freed_pages_return(commit->taken);
		return 0;
	}
	const uint32_t index = ++commit->taken - commit->in_memory;
	temporary_file_drop_before(commit->files.pages, spilled_offset(index, SLOT_SIZE));
	uint32_t stored = 0;
	const int error = temporary_file_read(commit->files.numbers, &stored, sizeof stored, spilled_offset(index, sizeof stored));
	*number = stored;
	return error != 0 ? error : temporary_file_read(commit->files.pages, page, SLOT_SIZE, spilled_offset(index, SLOT_SIZE));
}

void spilled_commit_free(struct spilled_commit *commit)
{
	for (uint32_t i = commit->taken; i < commit->in_memory; i++) {
		vfsFrameDestroy(commit->frames[i]);
	}
	sqlite3_free(commit->frames);
	spill_files_close(commit->files);
}

#endif
