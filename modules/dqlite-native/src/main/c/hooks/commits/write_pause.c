#include "write_pause.h"

#include "src/gateway.h"
#include "src/utils.h"

enum { POLL_MILLISECONDS = 5 };

static void look_again(struct raft_timer *timer)
{
	struct exec *exec = CONTAINER_OF(timer, struct exec, timer);
	struct gateway *g = exec->data;
	raft_timer_stop(g->raft, timer);
	g->client.write_pause.resume(exec);
}

bool write_pause_holds_back(struct exec *exec, void (*resume)(struct exec *exec))
{
	struct gateway *g = exec->data;
	struct leader *leader = exec->leader;
	struct write_pause *pause = &g->client.write_pause;
	/* A writer that gets the lock from the large commit comes a moment before its snapshot begins. */
	const bool waits = exec->status == RAFT_OK && leader->db->active_leader == leader &&
			   sqlite3_txn_state(leader->conn, "main") != SQLITE_TXN_WRITE && snapshot_pace_is_overdue(g->raft) &&
			   (g->raft->snapshot.pending.term != 0 || pause->resume == NULL) &&
			   raft_timer_start(g->raft, &exec->timer, POLL_MILLISECONDS, 0, look_again) == RAFT_OK;
	pause->resume = waits ? resume : NULL;
	return waits;
}
