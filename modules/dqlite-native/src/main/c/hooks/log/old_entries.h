#ifndef DQLITE4J_OLD_ENTRIES_H
#define DQLITE4J_OLD_ENTRIES_H

/* Reads entries of the log from closed segments. That blocks, so it is not for the thread of Raft. */

#include "src/raft.h"

struct uv;

struct old_entries {
	/* What to read: the entries after `previous`, up to `last`, until they have about so many bytes */
	raft_index previous;
	raft_term previous_term; /* is read too if it is 0 */
	raft_index last;
	uint64_t enough_bytes;

	struct raft_entry *entries;
	unsigned count;
	uint64_t bytes;
};

/* Reads up to the first entry that is missing or damaged, which may be the very first. */
void old_entries_read(struct uv *uv, struct old_entries *part);

void old_entries_free(struct old_entries *part);

#endif
