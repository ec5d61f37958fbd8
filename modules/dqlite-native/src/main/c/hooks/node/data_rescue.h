#ifndef DQLITE4J_DATA_RESCUE_H
#define DQLITE4J_DATA_RESCUE_H

/*
 * Writes the state of a node from its memory into a directory that has lost it: the databases as a snapshot, the entries that were
 * not applied yet, and term and vote. That is all that the node has ever confirmed, so it can start as the same member.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "include/dqlite.h"

struct data_rescue;

/* Before Raft is closed after a fault, copies what the databases do not have. */
void data_rescue_prepare(dqlite_node *node);
void data_rescue_close(dqlite_node *node);

/*
 * For a node that was stopped after a fault, and is not destroyed yet: the last entry that its files must have. Returns -1 if it
 * can't be rescued, as when it was in the middle of replacing its data with the leader's snapshot.
 */
DQLITE_API int64_t dqlite_node_stored_index(dqlite_node *node);

/* Reads all pages of such a node, from memory or from the page file that it has open. Returns 0 if none is lost. */
DQLITE_API int dqlite_node_check_pages(dqlite_node *node);

/* Writes such a node into its directory, which has no log and no snapshot. Returns 0, or else sets the node's error message. */
DQLITE_API int dqlite_node_rescue(dqlite_node *node);

#endif
