#ifndef DQLITE4J_LOG_FORMAT_H
#define DQLITE4J_LOG_FORMAT_H

/*
 * Says which kinds of entries a leader may write. The format of a cluster is the user_version of its database ".cluster", which
 * the leader's Java side raises when all members know the next one. That is an ordinary commit, so logs and snapshots carry it.
 *
 * The founder of a cluster uses the format that it is about to commit, so no member and no definition meets an older one.
 */

#include <stdbool.h>
#include <stdint.h>

struct dqlite_node;
struct gateway;
struct handle;

enum log_format {
	FIRST_LOG_FORMAT = 1,
	LOG_WITH_PARTS = 2, /* drafts.h */
	LOG_WITH_CHANGES = 3, /* change_entries.h */
	LOG_WITH_FORMS = 4, /* no new entries, but schemas that name our functions, which an older leader could not write */
	NEWEST_LOG_FORMAT = LOG_WITH_FORMS,
};

uint64_t log_format_of(struct dqlite_node *node);

/* Answers a request to add a member unless a word after its address names a format that is new enough. Says whether it has. */
bool log_format_refuses_member(struct gateway *g, struct handle *req, const char *address);

#endif
