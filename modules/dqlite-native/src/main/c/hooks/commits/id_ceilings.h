#ifndef DQLITE4J_ID_CEILINGS_H
#define DQLITE4J_ID_CEILINGS_H

/*
 * Lets the given IDs (rows/given_ids.h) outlive their leader. It commits a ceiling for each counter (ceiling_table.h), and the next leader
 * takes all IDs up to that one for given. See docs/project/decisions/ids.md.
 *
 * - A statement that leaves its transaction open answers only when the ceilings cover its IDs. One that commits needs none.
 * - A ceiling is raised before it is reached, so that only the first such statement of a term waits.
 * - A commit that restarts a counter answers when the ceiling has fallen.
 *
 * One entry is on its way at a time, with all ceilings that were due. Only the thread of Raft calls these functions.
 */

#include <uv.h>

#include "rows/given_ids.h"
#include "src/lib/queue.h"
#include "src/raft.h"

struct db;
struct dqlite_node;
struct exec;
struct gateway;
struct handle;
struct leader;

/* Of a node */
struct id_ceilings {
	struct dqlite_node *node; /* NULL until it starts, and in those of dqlite's tests that create no node */
	struct given_ids ids;
	raft_term term;          /* in which the table was read */
	raft_term reported_term; /* in which a failure of the table was logged */
	struct id_counter *due;
	struct id_counter *sent;
	uint64_t rounds; /* in which ceilings were sent */
	int failure;     /* of the last round, as a code of Raft, until the waiting statements know of it */
	struct raft_apply apply;
	queue waiting;
	uv_timer_t timer;
	bool has_stopped;
};

/* Of a connection */
struct id_client {
	struct id_writer writer;

	/* Of its statement */
	bool has_run;
	uint64_t round; /* for which it waits after a commit, or 0 if it waits for its IDs */
	queue link;
	void (*resume)(struct exec *exec);
};

void id_ceilings_start(struct dqlite_node *node);

/* Ends all waits. The connections are closing, and Raft is not yet. */
void id_ceilings_stop(struct dqlite_node *node);

/* Returns a code of SQLite. */
int id_ceilings_open(struct leader *leader);

/* For a database without connections that is deleted or replaced by a copy */
void id_ceilings_forget(struct db *db);

/* Before any statement runs. Returns a code of Raft, with which it fails. */
int id_ceilings_before_run(struct exec *exec);

/* Whether a part of a result must not be sent now. It is then offered again, or the statement fails. */
bool id_ceilings_hold_rows(struct exec *exec);

/* Whether a statement must not answer now. It will be resumed, and may then ask again. This may change its status. */
bool id_ceilings_hold_answer(struct exec *exec, void (*resume)(struct exec *exec));

/* Lowers all ceilings to the given IDs, so that the next leader skips none. The answer says whether that is still going on. */
int handle_return_ids(struct gateway *g, struct handle *req);

#endif
