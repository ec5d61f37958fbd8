#ifndef DQLITE4J_TEMPORARY_FILES_H
#define DQLITE4J_TEMPORARY_FILES_H

/*
 * Files for sorts, temporary tables, statement journals and the pages of a large transaction. A file begins in memory, and goes on in
 * the data directory when the room there is taken. It has no name on the disk, so nothing is left of it after a crash.
 * What is read back from there is checked (checked_file.h), because the other nodes would take a wrong page for a right one.
 *
 * One thread at a time uses a file. The functions return 0 or an errno: EFBIG past its own limit, and ENOSPC past that of all files.
 */

#include <sqlite3.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct gateway;
struct handle;
struct temporary_file;

/* Of a node, in bytes. workspace.h and disk_room.h set the limits. */
struct temporary_room {
	const char *directory; /* NULL until the node runs */
	atomic_uint_fast64_t in_memory;
	atomic_uint_fast64_t on_disk;
	atomic_uint_fast64_t memory_limit;
	atomic_uint_fast64_t disk_limit;
	atomic_uint_fast64_t file_limit; /* 0 for none */
};

struct temporary_room *temporary_room_of(sqlite3_vfs *vfs);

enum temporary_use {
	FOR_ROWS,        /* has the limit of a file */
	FOR_JOURNAL,     /* follows the size of its transaction */
	FOR_TRANSACTION, /* the same, and takes no memory */
};

struct temporary_file *temporary_file_create(struct temporary_room *room, enum temporary_use use);

/* The file may be NULL. This does not wait for the disk. */
void temporary_file_close(struct temporary_file *file);

int temporary_file_write(struct temporary_file *file, const void *bytes, size_t size, uint64_t offset);

/* Fails with EAGAIN if a query must move from the thread of Raft to another first. */
int temporary_file_read(struct temporary_file *file, void *bytes, size_t size, uint64_t offset);

/* Says that the bytes before an offset are no longer needed. */
void temporary_file_drop_before(struct temporary_file *file, uint64_t offset);

/* Turns the result of a read or write into a code of SQLite, and remembers it for the statement of this thread. */
int temporary_file_result(int error);

/* Opens one for SQLite. */
int temporary_file_open(struct temporary_room *room, sqlite3_file *file, int flags);

/* Answers the request if its statement has failed because of such a file, and says whether it has. */
bool temporary_file_report(struct gateway *g, struct handle *req, int status);

#endif
