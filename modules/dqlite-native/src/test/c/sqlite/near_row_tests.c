/* A search that stays on its leaf (sqlite-edits/near-rows.pl) */

#include "sales.h"
#include "support/tests.h"

/* Its IDs have gaps, some are negative, and some rows go on in other pages. */
static sqlite3 *open_rows(void)
{
	sqlite3 *db;
	assert(sqlite3_open("", &db) == SQLITE_OK);
	run_sql(db, "PRAGMA page_size = 1024; CREATE TABLE t (id INTEGER PRIMARY KEY, kind, body); CREATE INDEX by_kind ON t (kind);"
		    "WITH RECURSIVE n(i) AS (SELECT -500 UNION ALL SELECT i + 1 FROM n WHERE i < 5000)"
		    " INSERT INTO t SELECT i * 3, abs(i) % 2, printf('%d%.*c', i, iif(i % 500 = 0, 3000, 5), 'x') FROM n");
	return db;
}

static unsigned checksum_of(sqlite3 *db, const char *sql)
{
	sqlite3_stmt *stmt;
	assert(sqlite3_prepare_v2(db, sql, -1, &stmt, NULL) == SQLITE_OK);
	const unsigned checksum = checksum_of_rows(stmt);
	sqlite3_finalize(stmt);
	return checksum;
}

static int pages_for(sqlite3 *db, const char *sql)
{
	int pages;
	int highest;
	sqlite3_db_status(db, SQLITE_DBSTATUS_CACHE_HIT, &pages, &highest, 1);
	checksum_of(db, sql);
	sqlite3_db_status(db, SQLITE_DBSTATUS_CACHE_HIT, &pages, &highest, 1);
	return pages;
}

TEST(rows_of_a_common_value_need_few_pages)
{
	static const char upwards[] = "SELECT max(body) FROM t WHERE kind = 1";
	static const char downwards[] = "SELECT body FROM t WHERE kind = 1 ORDER BY id DESC";
	sqlite3 *db = open_rows();
	assert(pages_for(db, upwards) < 500 && pages_for(db, downwards) < 500);
	sqlite3_close(db);
}

/* The same rows in an index are the model. */
TEST(every_order_finds_the_same_rows)
{
	static const char *const queries[] = {
		"%s SELECT key, body FROM n LEFT JOIN %s ON id = key",
		"%s SELECT key, body FROM n CROSS JOIN %s ON id BETWEEN key AND key + 4",
		"%s SELECT key, (SELECT body FROM %s WHERE id > key ORDER BY id LIMIT 1) FROM n",
		"%s SELECT key, (SELECT body FROM %s WHERE id < key ORDER BY id DESC LIMIT 1 OFFSET 1) FROM n",
	};
	sqlite3 *db = open_rows();
	run_sql(db, "CREATE TABLE model (id INT PRIMARY KEY, body) WITHOUT ROWID; INSERT INTO model SELECT id, body FROM t");
	for (int round = 0; round < 200; round++) {
		const int reach = 2 + (int)random_below(random, 400);
		char keys[300];
		char of_table[500];
		char of_model[500];
		sqlite3_snprintf(sizeof keys, keys,
				 "WITH RECURSIVE n(i, key) AS (SELECT 1, %d UNION ALL SELECT i + 1, key + i * i * 7919 %% %d - %d FROM n WHERE i < 400)",
				 (int)random_below(random, 17000) - 1700, reach, reach / 2);
		sqlite3_snprintf(sizeof of_table, of_table, queries[round % 4], keys, "t");
		sqlite3_snprintf(sizeof of_model, of_model, queries[round % 4], keys, "model");
		assert(checksum_of(db, of_table) == checksum_of(db, of_model));
	}
	sqlite3_close(db);
}
