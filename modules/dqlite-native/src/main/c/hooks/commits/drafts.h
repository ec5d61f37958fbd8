#ifndef DQLITE4J_DRAFTS_H
#define DQLITE4J_DRAFTS_H

/*
 * Applies the parts of a large commit, in the same way on all nodes. The first part makes a draft, which is a copy of the database's
 * table of pages. Each part writes to the draft, and the last one makes it the database. A part without pages drops it.
 *
 * A snapshot has a draft as one more database, so it survives a restart and reaches other nodes like all data. Its name there
 * ends with "-wal", which that of no database can.
 *
 * A part is encoded like an entry of frames. It has the size of the database in `truncate`, and marks the first one in `__unused1__`.
 */

#include <stdbool.h>
#include <stdint.h>

struct command_part;
struct dqlite_node;
struct draft;
struct named_table;
struct page_image;
struct registry;

/* Returns a code of Raft. */
int drafts_apply(struct registry *registry, const struct command_part *part);

/* On the leader: has the drafts dropped whose commits have failed, or were those of another leader. */
void drafts_watch(struct dqlite_node *node);

uint64_t drafts_size(const struct draft *first);

void drafts_add_to(const struct draft *first, struct page_image *image);

/* Takes a database of a snapshot if it is a draft, and says whether it is. */
bool drafts_restore(struct draft **first, const struct named_table *database);

void drafts_clear(struct draft **first);

#endif
