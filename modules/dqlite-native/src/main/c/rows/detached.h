#ifndef DQLITE4J_DETACHED_H
#define DQLITE4J_DETACHED_H

/*
 * Lets a parked transaction (row_locks.h) go on without the write lock. It owns each table that it writes, so nobody else has written,
 * locked or guarded that. It needs neither a log nor keys then, and its changes stay on pages of its own (btree_pages.h).
 *
 * A statement that needs another table is refused, and undoes itself. Its caller gets the write lock while nobody uses the table, takes
 * that, and runs the statement again. What owning a table can't cover, such as an advisory lock, needs the whole database in the same way.
 *
 * The statement of such a transaction runs beside that of the holder of the write lock, on any thread.
 */

#include "btree_pages.h"
#include "row_locks.h"

/* Lets the next statement wait for the tables that the transaction has written, and for the schema if it says so. */
void detached_want_tables(struct row_writer *writer, bool with_schema);

bool detached_owns(const struct row_writer *writer, uint32_t table);

/* Returns a table that a parked or idle transaction uses and another one waits to own, or 0. */
uint32_t detached_table_in_the_way(const struct row_writer *holder, const struct row_writer *waiter);

/*
 * Gives a parked transaction what its statement waits for, and detaches it. The caller has the write lock, and lets the statement run
 * when no earlier commit is pending.
 */
void detached_take(struct row_writer *writer);

/* Before each run of a statement without the write lock. The function is called while the connection has no snapshot. Returns a code of SQLite. */
int detached_begin_statement(struct row_writer *writer, void (*between)(struct sqlite3 *db));

/* Whether the next function has more to do than a quick statement */
bool detached_has_work(const struct row_writer *writer, struct sqlite3_stmt *stmt);

/*
 * The rest of that, on the thread of the statement. Returns ROWS_MUST_WAIT for a commit, which must run again with the write lock.
 * After any other failure, the transaction must be rolled back.
 */
int detached_prepare(struct row_writer *writer, struct sqlite3_stmt *stmt);

/* Tells the parked transactions that a commit has changed no definition of their tables. */
void detached_has_committed(struct row_writer *writer);

/* For the watcher of row_locks.c */
int detached_uses_table(struct row_writer *writer, uint32_t table, bool writes);
int detached_uses_all(struct row_writer *writer);

#endif
