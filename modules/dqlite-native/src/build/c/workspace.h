#ifndef DQLITE4J_WORKSPACE_H
#define DQLITE4J_WORKSPACE_H

/*
 * Divides the part of a node's memory budget that is not for its log and connections.
 *
 * The cache and the tables of pages may take 40 %. What they leave is spare, and limits statements and transactions. With 120 MB and 48 MB
 * of data or more, 72 MB are spare. That is enough for a transaction of 36 MB, whose commit holds each page twice. With up to 40 MB of data,
 * one transaction can change every page.
 *
 * Only the thread of Raft calls these functions, and not while a leader steps down and fails its requests.
 */

#include <stdatomic.h>
#include <stdint.h>

struct dqlite_node;

/* In bytes, as of the last call of workspace_divide */
struct workspace {
	uint64_t largest_database;              /* of those that are open */
	atomic_uint_fast64_t transaction_limit; /* 0 unless it follows the memory */
};

/* Sets the limits of statements and transactions by what is spare now. */
void workspace_divide(struct dqlite_node *node);

/* The bytes for the cache and the tables of pages. Any thread may ask. */
uint64_t workspace_for_pages(uint64_t workspace);

/* The bytes that are spare now */
uint64_t workspace_spare(struct dqlite_node *node);

#endif
