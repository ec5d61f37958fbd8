#ifndef DQLITE4J_TESTS_SALES_H
#define DQLITE4J_TESTS_SALES_H

/* A database for tests of plans, with statistics like those that the leader writes */

#include <sqlite3.h>

enum { SALES = 20000 };

/* The states 'done' and 'open' are listed as common, and 'lost' is rare. */
sqlite3 *open_sales(void);

void run_sql(sqlite3 *db, const char *sql);

/* Runs the statement to its end, and resets it. */
unsigned checksum_of_rows(sqlite3_stmt *stmt);

#endif
