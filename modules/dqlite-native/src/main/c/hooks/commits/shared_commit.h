#ifndef DQLITE4J_SHARED_COMMIT_H
#define DQLITE4J_SHARED_COMMIT_H

/*
 * Lets transactions share an entry of the log. A commit becomes pending (pending_commits.h), and the write lock passes on.
 * One entry of a database is on its way at a time, and what gathers meanwhile becomes the next one. While other writers wait
 * for the lock, that one is held back briefly for their commits, unless anything but a commit waits for it.
 *
 * Whoever had the write lock has seen the pending commits. Its transaction ends, or its statement fails, only when they are
 * durable. If they are lost, it fails with them, and its database is closed. Once it has been told something about them, new
 * reads wait for them too, because its client may rely on its lock when it reads on another connection.
 */

#include <stdbool.h>

#include "hooks/vfs/pending_commits.h"
#include "src/lib/queue.h"
#include "src/raft.h"

struct db;
struct exec;

/* Of a database. The queues hold statements that wait. */
struct shared_commit {
	struct raft *raft;
	raft_term term; /* of the gathered commits */
	queue gathered; /* for the next entry */
	queue sent;     /* for the entry that is on its way */
	queue settled;  /* for their answer */
	queue *seen;    /* the last of the first two with commits that an open transaction was told about, or NULL */
	struct raft_apply apply;
	struct pending_end end; /* of the entry */
	uint64_t filling_since_ns; /* when the next entry could have been sent */
	struct raft_timer timer;
	bool is_filling; /* whether the timer waits for more commits */
};

/* Of a statement */
struct commit_wait {
	queue link;
	enum { COMMIT_NOT_REACHED, COMMIT_HOLDS_BACK, COMMIT_WAITS, COMMIT_SETTLED } state;
	bool has_pages; /* among the pending ones */
	bool keeps_lock;
	int status;
	void (*resume)(struct exec *exec);
};

enum commit_step {
	/* Nothing is pending. If the statement has committed, it needs an entry of its own. */
	COMMIT_GO_ON,
	/* The statement will be resumed, and must then ask again. */
	COMMIT_WAIT,
	COMMIT_WAIT_WITHOUT_LOCK,
};

void shared_commit_init(struct shared_commit *commit);

/* Whether a statement must wait before it runs. It will be resumed, and must then ask again. */
bool shared_commit_holds_back(struct exec *exec, void (*resume)(struct exec *exec));

/* Says what follows when a statement has run. It may change the status of the statement. */
enum commit_step shared_commit_step(struct exec *exec, void (*resume)(struct exec *exec));

/* Schedules answers and the next entry, if they are due. Lack of memory can prevent that, so it is also called regularly. */
void shared_commit_proceed_soon(struct shared_commit *commit);

/* If the entry that Raft is applying holds pending commits, makes them durable. Otherwise returns false. */
bool shared_commit_apply(struct db *db);

#endif
