#ifndef DQLITE4J_SNAPSHOT_RETRY_H
#define DQLITE4J_SNAPSHOT_RETRY_H

/*
 * Takes a snapshot again that could not be written, or can no longer be read. The log still has the entries of the first and the
 * tables have the data of both, so the node goes on meanwhile.
 *
 * But the log only shrinks with a snapshot. While these fail, a node whose log passes log-size leaves leading to another voter.
 * After half as much again, it takes no more entries.
 */

#include <stdbool.h>
#include <stdint.h>

#include "include/dqlite.h"

struct handle;
struct raft;
struct uv;

struct snapshot_retry {
	unsigned failures;    /* in a row */
	bool is_damaged;      /* the newest snapshot */
	uint64_t not_before;  /* the time of the next attempt */
	uint64_t replaced_at; /* when damage was last noticed */
};

/* A snapshot was written if `status` is 0. Otherwise it has failed before it changed any other file. */
void snapshot_retry_after_put(struct uv *uv, int status, const char *error);

/* The last entry that a snapshot for a follower must have at least */
uint64_t snapshot_retry_expected_index(const struct uv *uv);

/* The snapshot for a follower was read if `status` is 0. */
void snapshot_retry_after_get(struct uv *uv, int status, const char *error);

/* Has a new snapshot taken, because the newest has a bad page that the databases no longer have. */
void snapshot_retry_replace(struct raft *r);

/* The application has found the newest snapshot damaged. Any thread may call this until the node is destroyed. */
DQLITE_API void dqlite_node_replace_snapshot(dqlite_node *node);

/* Whether a snapshot is to be taken again, now or after a pause */
bool snapshot_retry_is_needed(const struct raft *r);
bool snapshot_retry_is_due(const struct raft *r);

/* Notices reported damage, and adds the entry that a new snapshot needs. */
void snapshot_retry_watch(dqlite_node *node);

bool snapshot_retry_keeps_from_leading(const struct raft *r);
bool snapshot_retry_holds_log(const struct raft *r);

/* Answers a request that was refused because the log is held. Returns false if it is not. */
bool snapshot_retry_report(const struct raft *r, struct handle *request);

#endif
