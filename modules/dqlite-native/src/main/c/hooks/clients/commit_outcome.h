#ifndef DQLITE4J_COMMIT_OUTCOME_H
#define DQLITE4J_COMMIT_OUTCOME_H

/*
 * The requests with which a client finds out what became of a commit whose response it has lost.
 *
 * A client names its session with a random number. Each response then ends with the index that the node has applied. All commits
 * that the client knows of are in entries up to that index, and its next one can only be in a later entry. So after a loss it
 * asks the leader for a receipt (receipts.h) of its session after the last index that it has heard.
 *
 * "No receipt" must stay true. So the leader first fences the session: it ends it if it has it, and waits for its statement. It
 * then commits a barrier, which decides all earlier entries, also those of earlier terms. A session never writes in a later term
 * than its own, because a node closes the databases of its clients when it loses leadership.
 */

#include <stdint.h>

struct gateway;
struct handle;

/* Of a client that asks */
struct outcome_barrier {
	uint64_t session; /* that was fenced before it */
	uint64_t term;
	uint64_t index;
};

/* Names the session. The answer has the term and the cluster. */
int handle_session(struct gateway *g, struct handle *req);

/* Ends a session if this node has it. A commit that is on its way may still be applied. */
int handle_fence(struct gateway *g, struct handle *req);

/* Fences a session, and answers with the outcome. While that is "pending", the client repeats the request. */
int handle_outcome(struct gateway *g, struct handle *req);

/* Adds the applied index to a response for a session. Returns the last field of the header, which is 1 if it has done so. */
uint16_t commit_outcome_append_index(struct gateway *g, struct handle *req);

#endif
