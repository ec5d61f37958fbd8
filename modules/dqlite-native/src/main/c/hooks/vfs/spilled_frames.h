#ifndef DQLITE4J_SPILLED_FRAMES_H
#define DQLITE4J_SPILLED_FRAMES_H

/*
 * The frames of a large transaction. Its first ones are in memory like those of any other, and the rest go to temporary files. They
 * never become a part of the WAL: at the commit they are taken away from SQLite, as in a rollback, and sent as parts (large_commit.h).
 */

#include <stdbool.h>
#include <stdint.h>

struct temporary_file;
struct vfsFrame;
struct vfsMainFile;

struct spill_files {
	struct temporary_file *pages; /* NULL unless the transaction is large */
	struct temporary_file *numbers;
};

/* Of a WAL. Only the connection with the write lock uses them. */
struct spilled_frames {
	struct spill_files files;
	uint32_t count;      /* the most that it has had */
	uint32_t committed;  /* how many of them belong to its commit, or 0 */
	uint32_t next_index; /* of the frame whose header has come, and whose page is next, or 0 */
	uint32_t next_number;
};

/* All frames of a commit, in order. A page may be there twice. */
struct spilled_commit {
	uint32_t database_size; /* in pages */
	uint32_t count;
	uint32_t taken;
	uint32_t in_memory;
	struct vfsFrame **frames;
	struct spill_files files;
};

void spill_files_close(struct spill_files files);

/* The pages that the open transaction has written if it is large, or else 0. Any thread may ask. */
uint32_t spilled_frames_count(const struct vfsMainFile *file);

/* Whether the last statement has committed a large transaction */
bool spilled_commit_exists(const struct vfsMainFile *file);

/* Takes that commit, and releases SQLite's write lock. */
struct spilled_commit spilled_commit_take(struct vfsMainFile *file);

/* Reads the next page, and frees its place. It waits for the disk, and returns 0 or an errno. */
int spilled_commit_next(struct spilled_commit *commit, uint64_t *number, void *page);

void spilled_commit_free(struct spilled_commit *commit);

#endif
