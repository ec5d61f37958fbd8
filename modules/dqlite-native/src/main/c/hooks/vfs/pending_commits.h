#ifndef DQLITE4J_PENDING_COMMITS_H
#define DQLITE4J_PENDING_COMMITS_H

/*
 * The commits of a database that are not durable yet. They lie at the end of its write-ahead log, where only the connection
 * with the write lock sees them. While there are any, the log is not merged, and other entries are not applied to it.
 *
 * Any file of the database gives access to them. Only the thread of Raft calls these functions.
 */

#include <stdbool.h>
#include <stdint.h>

#include "storage/wal_index.h"

struct vfsMainFile;
struct vfsTransaction;

/* What the last statement of a connection has committed */
struct new_commit {
	unsigned pages;      /* 0 if nothing */
	unsigned log_length; /* in pages, before the commit */
	bool deletes_database;
};

/* The end of the commits that were pending at some time */
struct pending_end {
	unsigned log_length;
	struct index_header header;
};

struct new_commit pending_examine(struct vfsMainFile *file);

/* Adds the new commit, and releases SQLite's write lock. Returns false, and changes nothing, if memory is short. */
bool pending_add(struct vfsMainFile *file);

/* Says whether a connection sees the pending commits when it next begins to read. At most one does. */
void pending_show(struct vfsMainFile *file, bool shown);

/*
 * Lists the last state of each page that the database still has. The caller frees the two arrays with sqlite3_free. Returns false
 * if memory is short.
 */
bool pending_pages(struct vfsMainFile *file, struct vfsTransaction *pages, struct pending_end *end);

/* Shows the commits up to an end to all connections. */
void pending_confirm(struct vfsMainFile *file, const struct pending_end *end);

/* Drops all pending commits, as soon as no connection sees them. */
void pending_abandon(struct vfsMainFile *file);

/* Whether the connection that sees the pending commits has seen abandoned ones. */
bool pending_are_abandoned(const struct vfsMainFile *file);

#endif
