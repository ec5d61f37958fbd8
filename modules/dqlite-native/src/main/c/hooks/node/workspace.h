#ifndef DQLITE4J_WORKSPACE_H
#define DQLITE4J_WORKSPACE_H

/*
 * Divides the part of a node's memory budget that is not for its log and connections.
 *
 * The cache and the tables of pages may take 40 %. What they leave is spare, for statements, the beginnings of temporary files, old
 * generations and transactions. With 120 MB and 48 MB of data or more, 72 MB are spare. That is enough for an entry of 36 MB, whose
 * commit holds each page twice. It is the limit of a transaction where there are no parts: before all members know them, and on tmpfs.
 *
 * Only the thread of Raft calls these functions, and not while a leader steps down and fails its requests.
 */

#include <stdatomic.h>
#include <stdint.h>

struct dqlite_node;

/* In bytes, as of the last call of workspace_divide */
struct workspace {
	uint64_t largest_database;              /* of those that are open */
	uint64_t old_generations;
	uint64_t log_format;
	atomic_uint_fast64_t transaction_limit; /* without parts; 0 unless it follows the memory */
	atomic_uint_fast64_t disk_limit;        /* of a transaction, by the smallest disk; 0 for none */
	atomic_uint_fast64_t largest_entry;     /* a larger transaction is sent in parts; 0 if there are none */
};

/* Sets the limits of statements, temporary files and transactions by what is spare now. */
void workspace_divide(struct dqlite_node *node);

/* Returns the format of the log, and lets the limits follow at once if it is new. */
uint64_t workspace_follow_log_format(struct dqlite_node *node);

/* The bytes for the cache and the tables of pages. Any thread may ask. */
uint64_t workspace_for_pages(uint64_t workspace);

/* The bytes that are spare now */
uint64_t workspace_spare(struct dqlite_node *node);

#endif
