#include "sales.h"

#include "support/tests.h"

void run_sql(sqlite3 *db, const char *sql)
{
	assert(sqlite3_exec(db, sql, NULL, NULL, NULL) == SQLITE_OK);
}

sqlite3 *open_sales(void)
{
	sqlite3 *db;
	assert(sqlite3_open(":memory:", &db) == SQLITE_OK);
	run_sql(db, "CREATE TABLE customer (id INTEGER PRIMARY KEY, name TEXT UNIQUE, country INT);"
		    "CREATE TABLE sale (id BIGINT NOT NULL PRIMARY KEY, customer INT, state TEXT, made INT, note INT);"
		    "CREATE INDEX by_customer ON sale (customer); CREATE INDEX by_state ON sale (state); CREATE INDEX by_made ON sale (made);"
		    "ANALYZE;"
		    "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 20000) INSERT INTO sale"
		    " SELECT i, i % 4000, iif(i % 5000 = 1, 'lost', i % 10 = 0, 'open', 'done'), i * 7919 % 20000, i % 97 FROM n;"
		    "INSERT INTO customer SELECT id - 1, 'c' || id, id % 3 FROM sale WHERE id <= 4000;"
		    "INSERT INTO sqlite_stat1 VALUES ('customer', 'sqlite_autoindex_customer_1', '4000 1'),"
		    " ('sale', 'sqlite_autoindex_sale_1', '20000 1'), ('sale', 'by_customer', '20000 15'),"
		    " ('sale', 'by_state', '20000 60 noskipscan'), ('sale', 'by_made', '20000 1');"
		    "INSERT INTO sqlite_stat4 VALUES ('sale', 'by_state', '3000', '0', '0', x'031500' || 'done'),"
		    " ('sale', 'by_state', '625', '3000', '1', x'031500' || 'open');"
		    "ANALYZE sqlite_schema");
	return db;
}

unsigned checksum_of_rows(sqlite3_stmt *stmt)
{
	unsigned checksum = 0;
	while (sqlite3_step(stmt) == SQLITE_ROW) {
		for (int i = 0; i < sqlite3_column_count(stmt); i++) {
			checksum = checksum * 31 + (unsigned)sqlite3_column_type(stmt, i);
			const unsigned char *bytes = sqlite3_column_text(stmt, i);
			for (int j = 0; j < sqlite3_column_bytes(stmt, i); j++) {
				checksum = checksum * 31 + bytes[j];
			}
		}
	}
	assert(sqlite3_reset(stmt) == SQLITE_OK);
	return checksum;
}
