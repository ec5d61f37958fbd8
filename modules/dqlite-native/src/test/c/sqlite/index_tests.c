/* How SQLite splits the leaves of an index (sqlite-edits/early-splits.pl) */

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "support/tests.h"

enum { PAGE = 4096, ROWS = 20000 };

static sqlite3 *db;

static void run(const char *sql)
{
	assert(sqlite3_exec(db, sql, NULL, NULL, NULL) == SQLITE_OK);
}

static int number(const char *sql)
{
	sqlite3_stmt *stmt;
	assert(sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) == SQLITE_OK && sqlite3_step(stmt) == SQLITE_ROW);
	const int result = sqlite3_column_int(stmt, 0);
	sqlite3_finalize(stmt);
	return result;
}

static void create(int page_size)
{
	char sql[128];
	snprintf(sql, sizeof sql, "PRAGMA page_size = %d; CREATE TABLE t (k); CREATE INDEX i ON t (k)", page_size);
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK);
	run(sql);
}

static void insert(uint32_t key, uint32_t length)
{
	char sql[128];
	snprintf(sql, sizeof sql, "INSERT INTO t VALUES (printf('%010u%%.*c', %u, 'x'))", key, length);
	run(sql);
}

static void insert_at_random(struct random *random, unsigned count)
{
	for (unsigned i = 0; i < count; i++) {
		insert(random_below(random, UINT32_MAX), 26);
	}
}

static int percent_filled(void)
{
	return number("SELECT 100 - 100 * sum(unused) / sum(pgsize) FROM dbstat WHERE name = 'i' AND pagetype = 'leaf'");
}

static unsigned bytes_changed_by(struct random *random, unsigned rows)
{
	sqlite3_int64 old_size;
	sqlite3_int64 size;
	unsigned char *before = sqlite3_serialize(db, "main", &old_size, 0);
	insert_at_random(random, rows);
	unsigned char *after = sqlite3_serialize(db, "main", &size, 0);
	unsigned changed = 0;
	for (sqlite3_int64 i = 0; i < size; i++) {
		changed += after[i] != (i < old_size ? before[i] : 0);
	}
	sqlite3_free(before);
	sqlite3_free(after);
	return changed;
}

TEST(random_keys_seldom_move_cells)
{
	enum { BATCHES = 100, BATCH = 20 };
	create(PAGE);
	insert_at_random(random, ROWS);
	unsigned changed = 0;
	for (int i = 0; i < BATCHES; i++) {
		changed += bytes_changed_by(random, BATCH);
	}
	assert(changed / (BATCHES * BATCH) < 320);
	assert(percent_filled() >= 75);
	sqlite3_close(db);
}

TEST(ascending_keys_and_new_indexes_fill_their_pages)
{
	create(PAGE);
	for (uint32_t key = 0; key < ROWS; key++) {
		insert(key, 26);
	}
	assert(percent_filled() >= 86);
	run("REINDEX");
	assert(percent_filled() >= 97);
	sqlite3_close(db);
}

/* The largest cells take a quarter of a page, and longer keys go on in other pages. */
TEST(keys_of_all_sizes_leave_a_sound_index)
{
	for (uint32_t round = 0; round < 16; round++) {
		const uint32_t page_size = one_in(random, 2) ? PAGE : 512;
		const uint32_t shortest = one_in(random, 2) ? 1 : page_size / 5 - 12;
		const uint32_t range = page_size / (1 + random_below(random, 24));
		create((int)page_size);
		int rows = 0;
		for (int i = 1; i <= 3000; i++, rows++) {
			insert(random_below(random, UINT32_MAX), shortest + random_below(random, range));
			if (i % 700 == 0) {
				run("DELETE FROM t WHERE rowid % 3 = 0");
				rows -= sqlite3_changes(db);
			}
		}
		assert(number("SELECT integrity_check = 'ok' FROM pragma_integrity_check") == 1);
		assert(number("SELECT count(*) FROM t INDEXED BY i WHERE k > ''") == rows);
		sqlite3_close(db);
	}
}
