#ifndef DQLITE4J_CHANGE_ENTRIES_H
#define DQLITE4J_CHANGE_ENTRIES_H

/*
 * Sends commits as their changed bytes (page_changes.h), and rebuilds the pages from them. A node whose result has a wrong checksum
 * applies nothing of that entry, and gets a fault. Its Java side then replaces it by a new member.
 *
 * That takes two other voters, so a smaller cluster keeps whole pages, which also heal a damaged one.
 */

#include <stdatomic.h>
#include <stdbool.h>

#include "include/dqlite.h"
#include "page_changes.h"
#include "storage/known_pages.h"

struct base_fetch;
struct command_frames;
struct config;
struct raft_fsm;

/* Of a node */
struct change_entries {
	struct known_pages known;
	struct base_fetch *fetch; /* or NULL */
	char *scratch;            /* for the pages of one entry */
	atomic_bool has_diverged;
};

/* Like command__encode for frames, but with changes where that is possible. All earlier entries of the database must be applied. */
int change_entries_encode(struct config *config, const struct command_frames *commit, struct raft_buffer *entry);

/* Returns a code of Raft, which is RAFT_BUSY if the entry must wait. */
int change_entries_apply(struct raft_fsm *fsm, const struct raft_buffer *entry, struct page_changes changes);

void change_entries_close(struct change_entries *entries);

/* Whether the node's fault is a page that differs from the leader's. Any thread may call this until the node is destroyed. */
DQLITE_API int dqlite_node_has_diverged(dqlite_node *node);

#endif
