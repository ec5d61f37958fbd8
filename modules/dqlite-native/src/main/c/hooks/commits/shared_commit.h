#ifndef DQLITE4J_SHARED_COMMIT_H
#define DQLITE4J_SHARED_COMMIT_H

/*
 * Lets transactions share an entry of the log. A commit becomes pending (pending_commits.h), and the write lock passes on.
 * One entry of a database is on its way at a time, and what gathers meanwhile becomes the next one. While other writers wait
 * for the lock, that one is held back briefly for their commits, unless anything but a commit waits for it.
 *
 * The holder of the write lock works on the pages of the pending commits, but its client is never told anything that rests on them:
 *
 * - A statement that depends on one (rows/btree_traces.h) answers only when that is durable, and meanwhile its transaction is parked if
 *   it can be. If the commit is lost, the statement fails with it, and its database is closed.
 * - A commit answers after all earlier ones, even if it has changed no page: it may have written what they had written.
 * - After a change of the schema, the next writer does not even begin, so no connection learns a schema that may be lost.
 *
 * A writer that did not have to wait may still have taken over a lock of a pending commit. Its client may rely on that lock when it reads
 * on another connection. So new reads then wait for that commit, if it has changed one of their tables.
 */

#include <stdbool.h>

#include "hooks/vfs/pending_commits.h"
#include "src/lib/queue.h"
#include "src/raft.h"

struct db;
struct exec;

/* Of a database. The queues hold statements that wait. Commits are named by the numbers of their traces. */
struct shared_commit {
	struct raft *raft;
	raft_term term; /* of the gathered commits */
	queue gathered; /* for the next entry */
	queue sent;     /* for the entry that is on its way */
	queue settled;  /* for their answer */
	uint64_t last_sent;
	uint64_t last_settled; /* It is durable, or lost. */
	uint64_t last_followed; /* by a transaction that has taken over its locks */
	struct raft_apply apply;
	struct pending_end end; /* of the entry */
	uint64_t filling_since_ns; /* when the next entry could have been sent */
	struct raft_timer timer;
	bool is_filling; /* whether the timer waits for more commits */
};

/* Of a statement */
struct commit_wait {
	queue link;
	enum commit_state { COMMIT_NOT_REACHED, COMMIT_HOLDS_BACK, COMMIT_WAITS, COMMIT_SETTLED } state;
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

/* Lets the holder of the write lock find out on which commits its statement depends. */
void shared_commit_before_run(struct exec *exec);

/* Whether a part of a result must not be sent now. It is then offered again, or the statement fails. */
bool shared_commit_holds_rows(struct exec *exec);

/* Of durable-answers.pl, which sends such a part if its result is SQLITE_ROW */
void query_work_done(struct raft_io_async_work *work, int result);

/* Says what follows when a statement has run. It may change the status of the statement. */
enum commit_step shared_commit_step(struct exec *exec, void (*resume)(struct exec *exec));

/* Schedules answers and the next entry, if they are due. Lack of memory can prevent that, so it is also called regularly. */
void shared_commit_proceed_soon(struct shared_commit *commit);

/* If the entry that Raft is applying holds pending commits, makes them durable. Otherwise returns false. */
bool shared_commit_apply(struct db *db);

#endif
