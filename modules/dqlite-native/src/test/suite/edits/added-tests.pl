# Tests of our edits that need an order of events which no client can bring about.

# closed-writers: the other work of a stop is over before the loop closes the writer of a segment.
change 'test/unit/test_conn.c', qr/^#include "..\/..\/src\/transport.h"\n\K/m, <<'C';
#define raft_close(raft, callback) (raft_close(raft, callback), usleep(200000))
C

# private-headers: a checkpoint holds up a reader until it sleeps, and there is a commit during each of its sleeps.
change 'test/unit/test_vfs_extra.c', qr/\z/, <<'C';

#include <pthread.h>

enum { FIRST_READ_LOCK = 3, READ_LOCKS = 5 };

static sqlite3 *writer;
static int commits;
static int (*real_sleep)(sqlite3_vfs *, int);

static void write_and_commit(const char *sql)
{
	struct vfsTransaction tx;
	EXEC(writer, sql);
	POLL(writer, tx);
	APPLY(writer, tx);
	DONE(tx);
}

static void set_read_locks(int action)
{
	sqlite3_file *file;
	sqlite3_file_control(writer, NULL, SQLITE_FCNTL_FILE_POINTER, &file);
	munit_assert_int(file->pMethods->xShmLock(file, FIRST_READ_LOCK, READ_LOCKS, action | SQLITE_SHM_EXCLUSIVE), ==, SQLITE_OK);
}

static void *insert_row(void *unused)
{
	set_read_locks(SQLITE_SHM_UNLOCK);
	write_and_commit("INSERT INTO test VALUES (1)");
	commits++;
	return unused;
}

static int sleep_during_commit(sqlite3_vfs *vfs, int microseconds)
{
	pthread_t thread;
	munit_assert_int(pthread_create(&thread, NULL, insert_row, NULL), ==, 0);
	pthread_join(thread, NULL);
	real_sleep(vfs, 0);
	return microseconds;
}

TEST(vfs_extra, steadyWriterDoesNotStarveReader, setUp, tearDown, 0, NULL)
{
	struct fixture *f = data;
	sqlite3 *reader;
	sqlite3_stmt *count;
	OPEN("1", writer);
	write_and_commit("CREATE TABLE test (n INT)");
	OPEN("1", reader);
	PREPARE(reader, count, "SELECT count(*) FROM test");
	real_sleep = f->vfs[0].xSleep;
	f->vfs[0].xSleep = sleep_during_commit;
	set_read_locks(SQLITE_SHM_LOCK);

	STEP(count, SQLITE_ROW);

	munit_assert_int(commits, ==, 1);
	munit_assert_int(sqlite3_column_int(count, 0), ==, 1);
	FINALIZE(count);
	CLOSE(reader);
	CLOSE(writer);
	return MUNIT_OK;
}
C
1;
