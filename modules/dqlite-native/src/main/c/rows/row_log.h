#ifndef DQLITE4J_ROW_LOG_H
#define DQLITE4J_ROW_LOG_H

/* The changes of an open transaction in their order, with its savepoints, and the keys that it holds for them. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "btree_rows.h"
#include "key_set.h"

/* All zeros is an empty one. Places are offsets in `changes`, where each row_change is followed by its record. */
struct row_log {
	char *changes;
	uint32_t length;
	size_t capacity;
	uint32_t shrunk_length; /* that it had after it was last shrunk */
	uint32_t statement; /* the place of the current one */
	bool has_claims;    /* That one was undone, and begins anew behind the keys that it keeps. */
	uint32_t *savepoints;
	int savepoint_count;
	struct key_set keys;
};

/* The memory that the log takes */
size_t row_log_size(const struct row_log *log);

/* These return false if memory is short. The log can then only be cleared. */
bool row_log_begin_statement(struct row_log *log, int savepoints);
bool row_log_add(struct row_log *log, const struct row_change *change, const void *data, uint32_t zeros);

/* Notes that a row has put a key back, if it has removed that since a place. A key that another row puts back is gone all the same. */
void row_log_keep_key(struct row_log *log, uint32_t place, uint64_t key);

/* Returns the next change after a place that has removed its key for good, or NULL. It holds that key as gone, and also its parent. */
const struct row_change *row_log_next_gone(struct row_log *log, uint32_t *place);

/* Takes the number of a savepoint, as in row_watcher. */
void row_log_roll_back_to(struct row_log *log, int savepoint);

/*
 * Rolls the current statement back, but keeps the rows that it has updated, deleted or locked explicitly as claims. It stops at the first
 * change of which `ends` says so. The rows of triggers and cascades are not kept: PostgreSQL reaches them only after it has got the row for
 * which they run, and mostly after all others. So the writer for which the statement waits may still need them.
 */
void row_log_keep_claims(struct row_log *log, bool (*ends)(const void *context, const struct row_change *change), const void *context);

/*
 * Between two statements, empties the record of each row that was changed again before the next savepoint. No rollback can return to it.
 * If memory is short, some stay.
 */
void row_log_shrink(struct row_log *log);

/* Forgets the savepoints, and all changes and keys but those of advisory locks. If memory is short, the keys stay. */
void row_log_keep_advisory_locks(struct row_log *log);

/* Puts the changes and savepoints back, between btree_rows_begin_redo and its end. */
int row_log_redo(const struct row_log *log, struct sqlite3 *db);

void row_log_clear(struct row_log *log);

#endif
