#include "large_commit.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "entry_time.h"
#include "hooks/node/node_shortage.h"
#include "hooks/statements/temporary_files.h"
#include "hooks/vfs/page_counts.h"
#include "hooks/vfs/spilled_frames.h"
#include "src/command.h"
#include "src/gateway.h"
#include "src/server.h"
#include "src/utils.h"
#include "storage/page_file.h"

enum { PART_PAGES = 256, POLL_MILLISECONDS = 5, PROGRESS_SECONDS = 10 };

struct large_commit {
	struct exec *exec;
	void (*resume)(struct exec *exec);
	raft_term term;
	uint64_t growth; /* of the database, which is reserved in the quota */
	struct spilled_commit frames;
	uint32_t sent;

	struct raft_io_async_work reading;
	struct raft_timer timer;
	struct raft_apply apply;

	/* The part */
	uint32_t count;
	uint64_t numbers[PART_PAGES];
	void *pages[PART_PAGES];
	uint8_t *content;
};

static struct gateway *gateway_of(const struct large_commit *commit)
{
	return commit->exec->data;
}

static bool has_last_part(const struct large_commit *commit)
{
	return commit->sent + commit->count == commit->frames.count;
}

static void tell(struct gateway *g, const char *progress)
{
	char client[CLIENT_NAME_SIZE * 2];
	char statement[CLIENT_STATEMENT_SIZE];
	client_describe(g, client, sizeof client);
	client_statement(g, statement);
	const struct db *db = g->leader->db;
	notices_add(&g->config->notices, NOTICE_INFO, "After %" PRIu64 " s, the transaction of %s on the database %s %s. Its last statement: %s",
		    (uv_hrtime() - db->lock.held_since_ns) / 1000000000, client, db->filename, progress, statement);
}

static const char lost_leadership[] = "is rolled back, because this node has lost its leadership";

static void end(struct large_commit *commit, int status, const char *outcome)
{
	struct exec *exec = commit->exec;
	void (*resume)(struct exec *) = commit->resume;
	struct gateway *g = gateway_of(commit);
	if (exec->leader->db->lock.progress_reports > 0) {
		tell(g, outcome);
	}
	if (status != RAFT_OK) {
		/* Its connection remembers definitions that may never be. */
		gateway__close_leader(g);
	}
	g->client.large_commit = NULL;
	data_quota_release(g, commit->growth);
	spilled_commit_free(&commit->frames);
	free(commit->content);
	free(commit);
	exec->status = status;
	resume(exec);
}

/* The client gets the reason in place of RAFT_NOTLEADER. */
static void fail(struct large_commit *commit, const char *step, const char *cause)
{
	struct gateway *g = gateway_of(commit);
	client_end(g, FAILURE_LARGE_COMMIT, "a large transaction on the database %.200s is rolled back, because the node could not %s its pages: %s",
		   commit->exec->leader->db->filename, step, cause);
	notices_add(&g->config->notices, NOTICE_WARNING, "On the dqlite node at %s, %s. Check its disk and memory.", g->config->address,
		    g->client.end.text);
	end(commit, RAFT_NOTLEADER, "has failed");
}

/* Ends a commit whose client or leadership is gone. A node that stops has lost both, and takes no more work. */
static bool has_to_end(struct large_commit *commit)
{
	struct raft *raft = gateway_of(commit)->raft;
	const bool leads = raft_state(raft) == RAFT_LEADER && raft->current_term == commit->term;
	const int status = leads ? client_refuses_commit(commit->exec) : RAFT_NOTLEADER;
	if (status != RAFT_OK) {
		end(commit, status, leads ? "is rolled back, because its connection has ended or cancelled it" : lost_leadership);
	}
	return status != RAFT_OK;
}

static void proceed_after(struct large_commit *commit, uint64_t milliseconds);

static void after_part(struct raft_apply *apply, int status)
{
	struct large_commit *commit = CONTAINER_OF(apply, struct large_commit, apply);
	if (has_last_part(commit)) {
		if (status == RAFT_OK) {
			commit->exec->leader->db->read_index = apply->index;
		}
		end(commit, status, status == RAFT_OK ? "is committed" : "is left to the next leader");
	} else if (status == RAFT_OK) {
		commit->sent += commit->count;
		proceed_after(commit, 0);
	} else {
		end(commit, RAFT_NOTLEADER, lost_leadership);
	}
}

static int send_part(struct large_commit *commit)
{
	const bool is_last = has_last_part(commit);
	const struct command_part part = {
		.filename = commit->exec->leader->db->filename,
		.tx_id = entry_time_now(),
		.truncate = commit->frames.database_size,
		.is_commit = is_last,
		.__unused1__ = commit->sent == 0,
		.frames = { .n_pages = commit->count,
			    .page_size = SLOT_SIZE,
			    .page_numbers = commit->numbers,
			    .pages = commit->pages,
			    .receipts_size = is_last ? receipt_size(commit->exec) : 0 },
	};
	struct raft_buffer entry = { 0 };
	int rv = command__encode(COMMAND_PART, &part, &entry);
	if (rv == RAFT_OK && is_last) {
		receipt_encode_before(commit->exec, (char *)entry.base + entry.len);
	}
	rv = rv == RAFT_OK ? raft_apply(gateway_of(commit)->raft, &commit->apply, &entry, 1, after_part) : rv;
	if (rv != RAFT_OK) {
		raft_free(entry.base);
	}
	return rv;
}

static int read_part(struct raft_io_async_work *reading)
{
	struct large_commit *commit = reading->data;
	int error = 0;
	for (commit->count = 0; error == 0 && commit->count < PART_PAGES && !has_last_part(commit); commit->count++) {
		commit->pages[commit->count] = commit->content + commit->count * SLOT_SIZE;
		error = spilled_commit_next(&commit->frames, &commit->numbers[commit->count], commit->pages[commit->count]);
	}
	return error;
}

static void after_reading(struct raft_io_async_work *reading, int error)
{
	struct large_commit *commit = reading->data;
	if (has_to_end(commit)) {
		return;
	}
	if (error != 0) {
		return fail(commit, "read", page_file_error(error));
	}
	const int rv = send_part(commit);
	if (rv == RAFT_NOTLEADER) {
		end(commit, rv, "is rolled back, because this node hands its leadership over");
	} else if (rv != RAFT_OK) {
		fail(commit, "store", rv == RAFT_SHORTAGE ? "it is short of memory or files" : raft_strerror(rv));
	}
}

/* The limit may have fallen since the statement ran, and each database with a commit has a draft. */
static bool fits_smallest_disk(struct dqlite_node *node)
{
	const uint64_t limit = node->config.workspace.disk_limit;
	return limit == 0 || large_commits_progress(node).total <= limit;
}

/* Parts stay in memory until a snapshot has them, so they wait for one like other writers (write_pause.h). */
static void proceed(struct raft_timer *timer)
{
	struct large_commit *commit = CONTAINER_OF(timer, struct large_commit, timer);
	struct gateway *g = gateway_of(commit);
	raft_timer_stop(g->raft, timer);
	if (has_to_end(commit)) {
		return;
	}
	if (!fits_smallest_disk(node_of(g))) {
		end(commit, RAFT_TOOBIG, "is rolled back, because the disk of a member has no room for it");
	} else if (g->config->holds_parts || (snapshot_pace_is_overdue(g->raft) && g->raft->snapshot.pending.term != 0)) {
		proceed_after(commit, POLL_MILLISECONDS);
	} else if ((commit->content == NULL && (commit->content = malloc(PART_PAGES * SLOT_SIZE)) == NULL) ||
		   g->raft->io->async_work(g->raft->io, &commit->reading, after_reading) != RAFT_OK) {
		fail(commit, "read", "it is short of memory or threads");
	}
}

/* On this thread, the timer waits for its memory (shortage.h), so it always starts. */
static void proceed_after(struct large_commit *commit, uint64_t milliseconds)
{
	if (!has_to_end(commit)) {
		raft_timer_start(gateway_of(commit)->raft, &commit->timer, milliseconds, 0, proceed);
	}
}

bool large_commit_is_due(const struct exec *exec)
{
	return spilled_commit_exists(((const struct gateway *)exec->data)->client.file);
}

void large_commit_begin(struct exec *exec, void (*resume)(struct exec *exec))
{
	struct gateway *g = exec->data;
	const struct spilled_commit frames = spilled_commit_take(g->client.file);
	const uint64_t size = (uint64_t)frames.database_size * SLOT_SIZE;
	const uint64_t before = page_counts_size_of(&node_of(g)->vfs, exec->leader->db->filename);
	struct large_commit *commit = awaited_calloc(sizeof *commit);
	*commit = (struct large_commit){
		.exec = exec,
		.resume = resume,
		.term = g->raft->current_term,
		.growth = size > before ? size - before : 0,
		.frames = frames,
		.reading = { .data = commit, .work = read_part },
	};
	g->config->reserved_for_copies += commit->growth;
	g->client.large_commit = commit;
	proceed_after(commit, 0);
}

const struct large_commit *large_commit_of(const struct db *db)
{
	return db != NULL && db->active_leader != NULL ? ((const struct gateway *)db->active_leader->data)->client.large_commit : NULL;
}

static struct commit_progress large_commit_progress(const struct large_commit *commit)
{
	return commit != NULL ? (struct commit_progress){ (uint64_t)commit->sent * SLOT_SIZE, (uint64_t)commit->frames.count * SLOT_SIZE }
			      : (struct commit_progress){ 0 };
}

struct commit_progress large_commits_progress(struct dqlite_node *node)
{
	struct commit_progress all = { 0 };
	queue *item;
	QUEUE_FOREACH(item, &node->registry.dbs)
	{
		const struct commit_progress one = large_commit_progress(large_commit_of(QUEUE_DATA(item, struct db, queue)));
		all = (struct commit_progress){ all.sent + one.sent, all.total + one.total };
	}
	return all;
}

void large_commit_tell_progress(struct gateway *g)
{
	struct write_lock *lock = &g->leader->db->lock;
	const uint64_t due = (uv_hrtime() - lock->held_since_ns) / 1000000000 / PROGRESS_SECONDS;
	const uint64_t on_disk = temporary_room_of(&node_of(g)->vfs)->on_disk;
	const struct commit_progress commit = large_commit_progress(g->client.large_commit);
	if (due <= lock->progress_reports || (on_disk == 0 && commit.total == 0)) {
		return;
	}
	lock->progress_reports = due;
	char progress[160];
	if (commit.total > 0) {
		snprintf(progress, sizeof progress, "has sent %" PRIu64 " of the %" PRIu64 " MB of its commit%s", commit.sent >> 20, commit.total >> 20,
			 g->config->holds_parts ? ", and waits for the archive" : "");
	} else {
		snprintf(progress, sizeof progress, "has changed %" PRIu64 " MB so far, and temporary files take %" PRIu64 " MB",
			 (uint64_t)spilled_frames_count(g->client.file) * SLOT_SIZE >> 20, on_disk >> 20);
	}
	tell(g, progress);
}

void dqlite_node_hold_parts(dqlite_node *node, int holds)
{
	node->config.holds_parts = holds != 0;
}
