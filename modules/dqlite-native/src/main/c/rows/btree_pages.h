#ifndef DQLITE4J_BTREE_PAGES_H
#define DQLITE4J_BTREE_PAGES_H

/*
 * Lets a watched connection (btree_rows.h) write without SQLite's write lock, on pages of its own. This is all of detached.h that needs
 * SQLite's private headers. See docs/project/decisions/own-pages.md.
 *
 * The caller must keep everybody else from changing the b-trees that it writes. Its pages then fit any later snapshot. They are in the
 * cache or in a temporary file, and the new ones have numbers that no database has. The commit grafts them: it gives those real numbers.
 *
 * Three things are shared all the same. The first page follows the schema of others. The counters of AUTOINCREMENT are a copy, which is
 * merged. New rows of the appended table wait in a b-tree of their own, where no query finds them.
 *
 * The functions that return a code of SQLite leave a transaction that can only be rolled back if they fail.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct sqlite3;
struct sqlite3_stmt;

enum { ROOT_OF_SCHEMA = 1 };

/* Any rollback to the start of the transaction returns to the first. */
enum pages_state {
	PAGES_SHARED,
	PAGES_OWN,
	PAGES_SEALED, /* They are all in the file, and the connection has no lock. Its commit needs the write lock, and grafts them. */
};

struct page_limit {
	uint32_t pages;
	int failure; /* the code of a write beyond them */
};

struct page_limits {
	struct page_limit changed;
	struct page_limit added;
};

enum pages_state btree_pages_state(struct sqlite3 *db);

/* They are not with auto_vacuum or max_page_count, from 64 GB on, or after a DELETE of appended rows. The connection must have read the database. */
bool btree_pages_are_possible(struct sqlite3 *db);

/* In place of btree_rows_begin_redo. The limits must last until the pages are closed, and may change between statements. */
int btree_pages_open(struct sqlite3 *db, const struct page_limits *limits);
void btree_pages_close(struct sqlite3 *db);

/* Moves own pages to the newest snapshot, without waiting for the disk. The function is called while the connection has no lock. */
int btree_pages_move_on(struct sqlite3 *db, void (*between)(struct sqlite3 *db));

/* After that. The counters only follow if the transaction has got tables since the last time. */
int btree_pages_begin_statement(struct sqlite3 *db, bool has_new_tables);

/* After each run of a statement, also one that was refused and has undone itself */
void btree_pages_end_statement(struct sqlite3 *db);

/*
 * For a statement that sets the counter of a table, or reads it for that. On own pages, the watcher takes this for a write of the table, so
 * that nobody else gives IDs meanwhile. NULL is all tables.
 */
int btree_pages_use_counter(struct sqlite3 *db, const char *table);

/* Whether a statement is about to commit its transaction, which no deferred key will prevent */
bool btree_pages_are_committed_by(struct sqlite3_stmt *stmt);

/*
 * For such a statement. If the transaction may have changed the schema, the watcher learns of each table whose definition differs now, and
 * of its parents and children, as if a program wrote them. Its refusal is no failure.
 */
int btree_pages_seal(struct sqlite3_stmt *commit, bool has_schema);

/* What commits have done to the schema. All zeros is nothing. */
struct schema_step {
	uint32_t from; /* its version */
	uint32_t to;
	char *names; /* of the tables and views that are new or different, each with its terminator. They are from malloc. */
	size_t size;
};

/* Returns false if memory is short. */
bool schema_step_add_names(struct schema_step *step, const char *names, size_t size);

/* Takes that of sealed pages. */
struct schema_step btree_pages_schema_step(struct sqlite3 *db);

/* Whether a statement that was written before a step may mean something else now. The connection has a snapshot, and runs nothing. */
bool btree_pages_step_concerns(const struct schema_step *step, struct sqlite3_stmt *stmt);

/* Rolls the transaction back, as if its statement had failed with this code. */
void btree_pages_fail(struct sqlite3 *db, int code);

/* Whether a statement is in the middle of a write without a result, which could run again on own pages */
bool btree_pages_could_serve(struct sqlite3_stmt *stmt);

#endif
