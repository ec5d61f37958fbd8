/* What the checksums of a WAL cover (sqlite-edits/memory-wal.pl) */

#include <fcntl.h>
#include <limits.h>
#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "support/tests.h"

enum { HEADER = 32, FRAME_HEADER = 24, FRAME = FRAME_HEADER + 4096 };

static sqlite3_vfs *ordinary;
static sqlite3_io_methods methods;

static int is_in_memory(sqlite3_file *file)
{
	(void)file;
	return SQLITE_IOCAP_WAL_IN_MEMORY;
}

static int open_as_if_in_memory(sqlite3_vfs *vfs, const char *name, sqlite3_file *file, int flags, int *opened)
{
	const int rv = ordinary->xOpen(vfs, name, file, flags, opened);
	if (rv == SQLITE_OK && (flags & SQLITE_OPEN_WAL) != 0) {
		methods = *file->pMethods;
		methods.xDeviceCharacteristics = is_in_memory;
		file->pMethods = &methods;
	}
	return rv;
}

static int run(const char *path, const char *vfs, const char *sql)
{
	sqlite3 *db;
	assert(sqlite3_open_v2(path, &db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, vfs) == SQLITE_OK);
	sqlite3_db_config(db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
	const int rv = sqlite3_exec(db, sql, NULL, NULL, NULL);
	assert(sqlite3_close(db) == SQLITE_OK);
	return rv;
}

/* Creates a table, changes a byte of the second frame, and returns whether a recovery still finds the table. */
static bool outlives_a_change(const char *vfs, off_t offset)
{
	static unsigned count;
	char path[PATH_MAX];
	char wal[PATH_MAX + 4];
	snprintf(path, sizeof path, "%s/wal-%d-%u", getenv("TMPDIR"), getpid(), count++);
	snprintf(wal, sizeof wal, "%s-wal", path);
	assert(run(path, vfs, "PRAGMA journal_mode = WAL; CREATE TABLE t (a)") == SQLITE_OK);
	const int fd = open(wal, O_WRONLY);
	assert(pwrite(fd, "x", 1, HEADER + FRAME + offset) == 1 && close(fd) == 0);
	return run(path, vfs, "SELECT * FROM t") == SQLITE_OK;
}

TEST(only_a_wal_in_memory_has_no_checksums_of_its_pages)
{
	enum { PAGE_NUMBER = 3, FREE_SPACE = FRAME_HEADER + 2000 };
	static sqlite3_vfs vfs;
	ordinary = sqlite3_vfs_find(NULL);
	vfs = *ordinary;
	vfs.zName = "as if in memory";
	vfs.xOpen = open_as_if_in_memory;
	assert(sqlite3_vfs_register(&vfs, false) == SQLITE_OK);

	assert(outlives_a_change(vfs.zName, FREE_SPACE));
	assert(!outlives_a_change(vfs.zName, PAGE_NUMBER));
	assert(!outlives_a_change(ordinary->zName, FREE_SPACE));
}
