#ifndef DQLITE4J_BTREE_TRACES_H
#define DQLITE4J_BTREE_TRACES_H

/*
 * Finds out whether a statement would have had another result without the pending commits (traces.h).
 *
 * Each transaction leaves a trace: a mark for each row and each entry of an index that it has changed. A later statement depends on the
 * commit if one of its cursors meets a mark. There are three ways:
 *
 * - It looks for that very rowid or key, whether it finds it or not.
 * - It scans past the mark. At the start of a scan, the nearest mark ahead becomes the barrier of the cursor, so a step needs one
 *   comparison. The end of the b-tree is behind every barrier.
 * - It reads a column of the row.
 *
 * A row that an UPDATE has left in its place only counts for the third, so a new child does not depend on an update of its parent.
 * A statement about the whole database, such as PRAGMA data_version, depends on all commits. What is not understood, or would take too
 * long, counts as a dependency: that only costs a wait.
 *
 * The next rowid and the counter of AUTOINCREMENT do not count. Like the value of a sequence, an ID says nothing about other rows.
 */

#include <stdbool.h>
#include <stdint.h>

struct sqlite3;
struct sqlite3_stmt;

enum { TRACE_BUCKETS = 256, MOST_WHOLE_TREES = 16 };

/* All zeros is an empty one. */
struct trace {
	const struct trace *next; /* the commit after it, while both are pending */
	uint64_t number;          /* of its commit */
	bool covers_all;          /* It has changed the schema, or a page in a way that has no hook. */

	/* For btree_traces_impl.h */
	bool has_undone; /* something, so a row may be missing although its mark says that it was put back */
	int schema;      /* the version in which its roots have their meaning */
	uint64_t roots;  /* a bit for each b-tree, which others share */
	struct trace_mark *marks;
	uint32_t count;
	char *records;
	uint32_t records_size;
	uint32_t records_capacity;
	uint16_t buckets[TRACE_BUCKETS];         /* 1 + the last mark with such a hash, or 0 */
	uint32_t whole_trees[MOST_WHOLE_TREES]; /* the roots of those with too many changes for marks */
	uint32_t whole_tree_count;
};

/* Of a connection. Commits are named by their numbers, and 0 is none. */
struct tracer {
	struct trace own; /* of its transaction */

	/* Of its statement */
	uint64_t depends_on; /* the newest commit that its result depends on */
	uint64_t follows;    /* the newest one whose rows it has only overwritten, or whose locks it has taken for a write */

	/* For btree_traces_impl.h */
	uint64_t row_changer; /* the newest commit that has changed the last row that was read */
	uint64_t row_spread;  /* the sum of those of its marks */
	uint32_t effort;
	bool is_marked;
};

/* The tracer must last as long as the connection. */
void btree_traces_open(struct sqlite3 *db, struct tracer *tracer);

/* Begins a statement that sees the commits from this one on. NULL ends it, and leaves its dependencies as they are. */
void btree_traces_show(struct sqlite3 *db, const struct trace *oldest);

/* Whether a statement could read a b-tree that a commit has changed */
bool btree_traces_may_meet(struct sqlite3_stmt *stmt, const struct trace *trace);

bool trace_is_empty(const struct trace *trace);
void trace_clear(struct trace *trace);

#endif
