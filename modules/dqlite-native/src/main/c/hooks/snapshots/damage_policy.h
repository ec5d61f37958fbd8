#ifndef DQLITE4J_DAMAGE_POLICY_H
#define DQLITE4J_DAMAGE_POLICY_H

/*
 * What a node tells its clients and its operator while it has bad pages (page_mending.h). It goes on voting and storing entries.
 *
 * A leader with other members answers a statement that meets such a page as if it no longer led, so the driver repeats it. If the
 * damage lasts, it hands over. The statement only fails where that has not helped.
 */

#include "src/raft.h"

struct dqlite_node;
struct gateway;
struct handle;

/* A spell of damage, which ends after some seconds without any. Times are those of the loop. */
struct damage_spell {
	uint64_t began_at; /* 0 if there is none */
	uint64_t last_seen_at;
	uint64_t fetched_before;
	uint64_t dropped_before;
	bool is_logged;
	uint64_t handed_over_at; /* or tried to; 0 if it has not */
	raft_term handed_over_term;
	uint64_t handed_over_pages; /* how many were bad then, or had been fetched */
};

struct damage_policy {
	struct damage_spell spell;
	struct raft_transfer handover;
};

void damage_policy_watch(struct dqlite_node *node);

/* Answers the request if its statement has met a damaged page, and says whether it has. */
bool damage_policy_report(struct gateway *g, struct handle *req, int status);

#endif
