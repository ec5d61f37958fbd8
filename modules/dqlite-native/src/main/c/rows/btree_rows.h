#ifndef DQLITE4J_BTREE_ROWS_H
#define DQLITE4J_BTREE_ROWS_H

/*
 * Reports what a connection does to the b-trees of its main database, and does it again later. This is all of the row locks that needs
 * SQLite's private headers.
 *
 * A key is the hash of a rowid, or of the values of a unique index, with their b-tree. Values that SQLite takes for equal have one key.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct sqlite3;
struct sqlite3_stmt;

/* Extensions of SQLITE_LOCKED: a watcher has refused a statement, or one with NOWAIT has met a lock. */
enum { ROWS_MUST_WAIT = 6 | 102 << 8, ROWS_ARE_LOCKED = 6 | 106 << 8 };

enum row_action {
	ROW_PUT,         /* a row or an entry of an index, which may replace one */
	ROW_REMOVE,      /* the same */
	ROW_APPEND,      /* a row of the appended table, which gets the next rowid whenever it is put back */
	COUNTER_RAISE,   /* a row of sqlite_sequence, as AUTOINCREMENT writes it. A higher value stays */
	KEY_NEED,        /* the parent of a new child, or FOR KEY SHARE */
	KEY_LOCK,        /* a row that must stay as it is, or a parent that must stay absent */
	KEY_MEET,        /* a row that is about to change, or has the unique value of a new one */
	KEY_SHARE,       /* FOR SHARE */
	KEY_CLAIM,       /* FOR NO KEY UPDATE */
	KEY_CLAIM_WHOLE, /* FOR UPDATE */
};

struct row_change {
	uint64_t key; /* 0 if no other row can have the same values */
	union {
		int64_t rowid;
		uint64_t parent; /* for the removed entry of an index that a child could refer to: the key of its row, or else 0 */
	};
	uint32_t root; /* 0 for an advisory lock */
	uint32_t size; /* of the record */
	uint8_t action;
	bool is_index;
	bool is_row;      /* Its key is that of a row of a table. */
	bool is_explicit; /* A function of btree_locks_impl.h has asked for it. */
	bool is_nested;   /* A trigger or the action of a foreign key does it. */

	/* For the watcher */
	bool is_update; /* An UPDATE is rewriting its row. */
	bool is_kept;   /* It is a removal, and that same row has put the key back. */
	bool is_outdated; /* Its record is about to be emptied. */
};

/* Each level includes those before it. */
enum watch_level { WATCH_NOTHING, WATCH_COUNTERS, WATCH_KEYS, WATCH_CHANGES };

/* The functions that return a code come before the change. Anything but SQLITE_OK fails the statement. */
struct row_watcher {
	enum watch_level level;
	bool guards_tables; /* It also wants to know the tables that a program only reads, at any level. */
	uint64_t seed; /* of the keys */
	const char *appended_table;

	/* The record ends with `zeros` bytes that `data` lacks. */
	int (*changes)(struct row_watcher *watcher, const struct row_change *change, const void *data, uint32_t zeros);
	/* Before a program does anything: for each table that it may write, by the root of its rows. Removing a parent counts for its children. */
	int (*uses_table)(struct row_watcher *watcher, uint32_t table, bool writes);
	/* Around the changes by which an UPDATE removes the old keys of one row, and puts the new ones */
	void (*rewrites_row)(struct row_watcher *watcher, bool begins);
	/* Whether `changes` would refuse it */
	bool (*would_wait)(struct row_watcher *watcher, const struct row_change *change);
	/* For a write that can't be reported, or repeated */
	int (*writes_otherwise)(struct row_watcher *watcher);
	/* Also for a statement that has violated a constraint or is interrupted, and perhaps twice. A refusal keeps the transaction open. */
	int (*ends_writes)(struct row_watcher *watcher);
	/* -1 is the start of the transaction, and a number behind its savepoints that of the statement. */
	void (*rolls_back_to)(struct row_watcher *watcher, int savepoint);
	/* Returns this rowid or a higher one. */
	int64_t (*takes_rowid)(struct row_watcher *watcher, uint32_t root, int64_t rowid);
	void (*counts)(struct row_watcher *watcher, uint64_t counter, int64_t value);

	/* For btree_rows_impl.h */
	bool is_reported;
	bool avoids_shortcuts;
	bool has_shortcuts; /* in any prepared statement */
	int old_row;        /* while the keys of an UPDATE are compiled: its registers, or 0 */
	int kept_key;       /* the register that says whether it leaves the present foreign key as it is, or 0 */
	struct watched_trees *trees;
	bool has_removed_appended; /* a row, in its transaction. The watcher clears this */
	struct own_pages *pages; /* of btree_pages.h, or NULL */
	struct {
		struct sqlite3_stmt *query; /* or NULL */
		int64_t most_pages;         /* in the cache */
	} private;
};

/* What a statement changes in its connection, besides pages */
struct connection_counts {
	int64_t last_rowid;
	int64_t changes;
	int64_t total_changes;
	int64_t deferred_violations[2];
};

/* Gives a connection the functions of btree_locks_impl.h. It needs no watcher for them. */
int btree_rows_add_functions(struct sqlite3 *db);

/* A collation whose texts can be keys. A unique index with any other one, apart from those of SQLite, takes the whole lock. */
struct known_collation {
	const char *name;
	int (*compare)(void *unused, int first_size, const void *first, int second_size, const void *second);
	/* Adds a text to a hash by btree_rows_mix, in the same way for equal ones. NULL if only the same bytes are equal. */
	uint64_t (*mix)(uint64_t hash, const char *text, int length);
};

/* The struct outlasts the connection. */
int btree_rows_add_collation(struct sqlite3 *db, const struct known_collation *collation);

uint64_t btree_rows_mix(uint64_t hash, uint64_t word);

/* No statement may be running. NULL removes the watcher, which must be done before the connection is closed. */
void btree_rows_watch(struct sqlite3 *db, struct row_watcher *watcher);

/* Sets whether the statements of a watched connection delete and copy whole tables row by row, so that this can be reported. */
void btree_rows_avoid_shortcuts(struct sqlite3 *db, bool avoids);

/* The name under which `counts` reports the counter of a table */
uint64_t btree_rows_counter(const struct row_watcher *watcher, const char *table, int length);

/* The name of the table to which a b-tree belongs, or NULL. No statement may be running. */
const char *btree_rows_table(struct sqlite3 *db, uint32_t root);

/* The root of a table in the main database, or 0 */
uint32_t btree_rows_root(struct sqlite3 *db, const char *table);

int btree_rows_savepoints(struct sqlite3 *db);
bool btree_rows_is_idle(struct sqlite3 *db);

/* Whether a statement is a ROLLBACK of the whole transaction */
bool btree_rows_is_rollback(struct sqlite3_stmt *stmt);

/* Whether a statement begins to write the main database, which fails on an outdated snapshot */
bool btree_rows_writes_main(struct sqlite3_stmt *stmt);

/* Whether a statement is in the middle of a query that neither writes nor locks, and whose tables are known if they are guarded */
bool btree_rows_runs_plain_query(struct sqlite3_stmt *stmt);

struct connection_counts btree_rows_counts(struct sqlite3 *db);
void btree_rows_set_counts(struct sqlite3 *db, const struct connection_counts *counts);

/* The version of the schema, or 0 if the transaction has not read the main database */
uint32_t btree_rows_schema(struct sqlite3 *db);

/* Drops the changed pages and the locks of the main database. The transaction, its savepoints and temporary tables stay. */
void btree_rows_drop_pages(struct sqlite3 *db);

/* Takes the write lock again. Changes and savepoints follow in their order, and then in any case the end. */
int btree_rows_begin_redo(struct sqlite3 *db);
int btree_rows_redo(struct sqlite3 *db, const struct row_change *change, const void *data);
int btree_rows_redo_savepoints(struct sqlite3 *db, int count);
int btree_rows_end_redo(struct sqlite3 *db, int rv);

/*
 * Between these two, a redo takes no lock, and its pages never leave the cache. It leaves out the savepoints, and the tables that a query
 * does not read. It fails with SQLITE_FULL if the cache grows by more than so many bytes. The second one drops these pages, if there are any.
 */
void btree_rows_begin_private(struct sqlite3_stmt *query, size_t most_bytes);
void btree_rows_end_private(struct sqlite3 *db);

#endif
