#ifndef DQLITE4J_CEILING_TABLE_H
#define DQLITE4J_CEILING_TABLE_H

/*
 * Stores the ceilings of IDs (id_ceilings.h) in the database ".ids", with a row for each counter. To logs, snapshots and earlier releases
 * that is a database like any other. Its user_version is the number of its format.
 *
 * The leader changes it on a connection of its own, takes the pages, and undoes the change. Their entry is then applied as on a follower.
 * Only the thread of Raft calls these functions, which return a code of SQLite.
 */

#include <stdbool.h>

#include "rows/given_ids.h"

#define CEILING_DATABASE ".ids"

struct dqlite_node;
struct raft_buffer;

/* Calls a function for each row. All entries of earlier terms must be applied. */
int ceiling_table_read(struct dqlite_node *node, int (*take)(struct dqlite_node *node, const char *database, const char *table, int64_t id));

/* Makes the entry that stores the sent ceilings of a list of counters. Its base is NULL if nothing changes. The last one must be applied. */
int ceiling_table_encode(struct dqlite_node *node, const struct id_counter *first, struct raft_buffer *entry);

#endif
