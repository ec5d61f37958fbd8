#include "shared_commit.h"

#include <uv.h>

#include "entry_time.h"
#include "hooks/statements/statement_text.h"
#include "receipts.h"
#include "rows/rules.h"
#include "src/command.h"
#include "src/gateway.h"
#include "src/message.h"
#include "src/utils.h"
#include "src/vfs.h"

/* A larger commit gets an entry of its own, so that it does not delay earlier ones. */
enum { MOST_PAGES = 256 };

/* While other writers wait for the lock, an entry waits until it has so many commits, but no longer than this. */
enum { FULL_ENTRY = 8, FILLING_MILLISECONDS = 2 };

static struct exec *first_of(queue *waiting)
{
	return QUEUE_DATA(queue_head(waiting), struct exec, commit.link);
}

static struct gateway *gateway_of(const struct exec *exec)
{
	return exec->data;
}

static struct vfsMainFile *file_of_first(queue *waiting)
{
	return gateway_of(first_of(waiting))->client.file;
}

static void move_all(queue *from, queue *to)
{
	while (!queue_empty(from)) {
		queue *link = queue_head(from);
		queue_remove(link);
		queue_insert_tail(to, link);
	}
}

void shared_commit_init(struct shared_commit *commit)
{
	queue_init(&commit->gathered);
	queue_init(&commit->sent);
	queue_init(&commit->settled);
}

static void proceed(struct raft_timer *timer);

static bool has_next_entry(const struct shared_commit *commit)
{
	return queue_empty(&commit->sent) && !queue_empty(&commit->gathered);
}

/* The milliseconds for which the next entry still waits for more commits */
static uint64_t time_to_fill(struct shared_commit *commit)
{
	const struct db *db = CONTAINER_OF(commit, struct db, commit);
	if (queue_empty(&db->pending_queue) || raft_state(commit->raft) != RAFT_LEADER) {
		return 0;
	}
	unsigned commits = 0;
	queue *link;
	QUEUE_FOREACH(link, &commit->gathered)
	{
		const struct exec *exec = QUEUE_DATA(link, struct exec, commit.link);
		if (!exec->commit.has_pages || exec->commit.keeps_lock || ++commits == FULL_ENTRY) {
			return 0;
		}
	}
	const uint64_t waited = (uv_hrtime() - commit->filling_since_ns) / 1000000;
	return waited < FILLING_MILLISECONDS ? FILLING_MILLISECONDS - waited : 0;
}

/* Raft must not be called from its callbacks, so answers and the next entry follow in a later round of the loop. */
void shared_commit_proceed_soon(struct shared_commit *commit)
{
	if (queue_empty(&commit->settled) && !has_next_entry(commit)) {
		return;
	}
	const uint64_t delay = queue_empty(&commit->settled) ? time_to_fill(commit) : 0;
	/* A node that stops can't start a timer. */
	if (commit->is_filling && delay == 0 && raft_state(commit->raft) == RAFT_LEADER) {
		raft_timer_stop(commit->raft, &commit->timer);
	}
	if (commit->timer.handle == NULL) {
		commit->is_filling = delay > 0;
		raft_timer_start(commit->raft, &commit->timer, delay, 0, proceed);
	}
}

/* Only the commits of an entry that Raft has taken may be applied after all. */
static void fail_all(struct shared_commit *commit, int status_of_entry)
{
	queue *link;
	QUEUE_FOREACH(link, &commit->sent)
	{
		struct commit_wait *wait = QUEUE_DATA(link, struct commit_wait, link);
		wait->status = wait->has_pages ? status_of_entry : RAFT_NOTLEADER;
	}
	QUEUE_FOREACH(link, &commit->gathered)
	{
		QUEUE_DATA(link, struct commit_wait, link)->status = RAFT_NOTLEADER;
	}
	move_all(&commit->gathered, &commit->sent);
	struct db *db = CONTAINER_OF(commit, struct db, commit);
	commit->last_settled = commit->last_sent = db->rows.traces.last_number;
	db->config->lock_meters.abandonments++;
	pending_abandon(file_of_first(&commit->sent));
}

static void entry_ended(struct raft_apply *apply, int status)
{
	struct db *db = CONTAINER_OF(apply, struct db, commit.apply);
	if (status == RAFT_OK) {
		db->read_index = apply->index;
		db->commit.filling_since_ns = uv_hrtime();
		db->commit.last_settled = db->commit.last_sent;
	} else {
		fail_all(&db->commit, status);
	}
	move_all(&db->commit.sent, &db->commit.settled);
	shared_commit_proceed_soon(&db->commit);
}

static size_t size_of_receipts(queue *sent)
{
	size_t size = 0;
	queue *link;
	QUEUE_FOREACH(link, sent)
	{
		const struct exec *exec = QUEUE_DATA(link, struct exec, commit.link);
		size += exec->commit.has_pages ? receipt_size(exec) : 0;
	}
	return size;
}

static void encode_receipts(queue *sent, struct raft_buffer *entry)
{
	char *end = (char *)entry->base + entry->len;
	queue *link;
	QUEUE_FOREACH(link, sent)
	{
		const struct exec *exec = QUEUE_DATA(link, struct exec, commit.link);
		end = exec->commit.has_pages ? receipt_encode_before(exec, end) : end;
	}
}

static int encode(struct db *db, struct raft_buffer *entry)
{
	struct vfsTransaction pages;
	int rv = RAFT_NOMEM;
	if (pending_pages(file_of_first(&db->commit.sent), &pages, &db->commit.end)) {
		const struct command_frames command = {
			.filename = db->filename,
			.tx_id = entry_time_now(),
			.is_commit = 1,
			.frames = { .n_pages = pages.n_pages,
				    .page_size = (uint16_t)db->config->vfs.page_size,
				    .page_numbers = pages.page_numbers,
				    .pages = pages.pages,
				    .receipts_size = size_of_receipts(&db->commit.sent) },
		};
		rv = change_entries_encode(db->config, &command, entry);
	}
	if (rv == RAFT_OK) {
		encode_receipts(&db->commit.sent, entry);
	}
	sqlite3_free(pages.page_numbers);
	sqlite3_free(pages.pages);
	return rv;
}

static void send_gathered(struct db *db)
{
	struct shared_commit *commit = &db->commit;
	move_all(&commit->gathered, &commit->sent);
	commit->last_sent = db->rows.traces.last_number;
	struct raft_buffer entry = { 0 };
	int rv = commit->raft->current_term == commit->term ? encode(db, &entry) : RAFT_NOTLEADER;
	if (rv == RAFT_OK) {
		rv = raft_apply(commit->raft, &commit->apply, &entry, 1, entry_ended);
	}
	if (rv != RAFT_OK) {
		raft_free(entry.base);
		fail_all(commit, rv);
		move_all(&commit->sent, &commit->settled);
	}
}

static void proceed(struct raft_timer *timer)
{
	struct db *db = CONTAINER_OF(timer, struct db, commit.timer);
	struct shared_commit *commit = &db->commit;
	raft_timer_stop(commit->raft, timer);
	const bool is_due = has_next_entry(commit) && (commit->is_filling || time_to_fill(commit) == 0);
	commit->is_filling = false;
	if (is_due) {
		send_gathered(db);
	}
	if (db->active_leader == NULL) {
		traces_forget(&db->rows.traces, commit->last_settled);
	}

	/* A deleted database is freed with its last connection, which an answer may close. */
	queue settled;
	queue_init(&settled);
	move_all(&commit->settled, &settled);
	shared_commit_proceed_soon(commit);
	if (!queue_empty(&settled) && db->active_leader != NULL && pending_are_abandoned(file_of_first(&settled))) {
		gateway__close_leader(db->active_leader->data);
	}
	while (!queue_empty(&settled)) {
		struct exec *exec = first_of(&settled);
		queue_remove(&exec->commit.link);
		exec->commit.state = COMMIT_SETTLED;
		exec->commit.resume(exec);
	}
}

/*
 * The write-ahead log is only merged after a commit that has kept the lock. If readers prevent that and writers are waiting,
 * it is tried again when the log has grown as much once more. This also limits the pages that can be pending.
 */
static bool should_merge_log(const struct db *db, struct new_commit new, bool is_pending)
{
	const unsigned length = db->config->vfs.checkpoint_threshold;
	const unsigned times = (new.log_length + new.pages) / length;
	return times > new.log_length / length || (times > 0 && !is_pending && queue_empty(&db->pending_queue));
}

static bool may_share(const struct exec *exec, struct new_commit new, bool is_pending)
{
	const struct db *db = exec->leader->db;
	struct raft *raft = exec->leader->raft;
	return db->config->limits.shared_commit != 0 && new.pages <= MOST_PAGES && !new.deletes_database &&
	       !should_merge_log(db, new, is_pending) && client_refuses_commit(exec) == RAFT_OK &&
	       raft_state(raft) == RAFT_LEADER && raft->transfer == NULL;
}

/* Whether an INSERT may have skipped or changed a row, or read one. Such a word in a name or value only costs a wait. */
static bool may_have_met_rows(const struct exec *exec)
{
	static const char *const patterns[] = { "%CONFLICT%", "%IGNORE%", "%REPLACE%", "%SELECT%" };
	for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
		if (sqlite3_strlike(patterns[i], sqlite3_sql(exec->stmt), 0) == 0) {
			return true;
		}
	}
	return sqlite3_changes(exec->leader->conn) != 1;
}

/* A plain INSERT that succeeds takes no lock in other databases, so nobody expects others to be done after it. */
static bool tells_about_data(const struct exec *exec)
{
	return sqlite3_column_count(exec->stmt) > 0 || !text_begins_with(gateway_of(exec)->client.statement, "INSERT") ||
	       may_have_met_rows(exec);
}

static uint64_t later_of(uint64_t first, uint64_t second)
{
	return first > second ? first : second;
}

/* Returns false if the commit is not pending. */
static bool wait_for_commit(struct exec *exec, uint64_t number, enum commit_state state, void (*resume)(struct exec *exec))
{
	struct shared_commit *commit = &exec->leader->db->commit;
	if (number <= commit->last_settled) {
		return false;
	}
	queue *entry = number <= commit->last_sent ? &commit->sent : &commit->gathered;
	ASSERT_LOCK_RULE(9, exec->commit.has_pages || !queue_empty(entry));
	exec->commit.state = state;
	exec->commit.resume = resume;
	queue_insert_tail(entry, &exec->commit.link);
	shared_commit_proceed_soon(commit);
	return true;
}

/* Its rows may be those of commits that never were, and so may the pages of its transaction. */
static enum commit_step fail(struct exec *exec, int status)
{
	gateway_of(exec)->req->buffer->offset = message__sizeof(&(struct message){ 0 });
	exec->status = status;
	gateway__close_leader(gateway_of(exec));
	return COMMIT_GO_ON;
}

static uint64_t commit_before_run(const struct exec *exec)
{
	const struct leader *leader = exec->leader;
	const struct db *db = leader->db;
	if (db->active_leader == leader) {
		return traces_find_covering_all(&db->rows.traces);
	}
	if (leader->parking.query == QUERY_IS_PRIVATE || leader->parking.rows.has_new_tables) {
		return db->rows.traces.last_number;
	}
	const bool is_new_read = !gateway_of(exec)->client.has_locks && sqlite3_column_count(exec->stmt) > 0;
	return is_new_read && db->commit.last_followed > db->commit.last_settled ? traces_find_read(&db->rows.traces, exec->stmt, db->commit.last_followed) : 0;
}

bool shared_commit_holds_back(struct exec *exec, void (*resume)(struct exec *exec))
{
	const bool has_waited = exec->commit.state == COMMIT_SETTLED;
	if (has_waited && exec->commit.status != RAFT_OK && exec->leader->db->active_leader == exec->leader) {
		fail(exec, exec->commit.status);
	}
	exec->commit = (struct commit_wait){ 0 };
	return !has_waited && exec->status == RAFT_OK && wait_for_commit(exec, commit_before_run(exec), COMMIT_HOLDS_BACK, resume);
}

void shared_commit_before_run(struct exec *exec)
{
	struct leader *leader = exec->leader;
	struct db *db = leader->db;
	if (db->active_leader == leader) {
		traces_forget(&db->rows.traces, db->commit.last_settled);
		traces_begin_statement(&db->rows.traces, leader->conn, &leader->tracer);
	}
}

static void offer_rows_again(struct exec *exec)
{
	exec->commit = (struct commit_wait){ 0 };
	query_work_done(&gateway_of(exec)->work, SQLITE_ROW);
}

bool shared_commit_holds_rows(struct exec *exec)
{
	struct leader *leader = exec->leader;
	if (leader->db->active_leader != leader) {
		return false;
	}
	if (pending_are_abandoned(gateway_of(exec)->client.file)) {
		sqlite3_reset(exec->stmt);
		leader_exec_resume(exec);
		return true;
	}
	return wait_for_commit(exec, leader->tracer.depends_on, COMMIT_WAITS, offer_rows_again);
}

/* Returns false if the commit needs an entry of its own. */
static bool make_pending(struct exec *exec, struct new_commit new)
{
	struct leader *leader = exec->leader;
	struct shared_commit *commit = &leader->db->commit;
	struct traces *traces = &leader->db->rows.traces;
	if (!may_share(exec, new, traces->last_number > commit->last_settled) || !traces_make_room(traces) || !pending_add(gateway_of(exec)->client.file)) {
		return false;
	}
	traces_add(traces, &leader->tracer, parking_keys(leader));
	if (queue_empty(&commit->gathered)) {
		commit->raft = leader->raft;
		commit->term = leader->raft->current_term;
		commit->filling_since_ns = uv_hrtime();
	}
	return true;
}

/* A failure may come from the values that the statement was about to overwrite. */
static uint64_t commit_before_answer(const struct exec *exec, bool has_committed)
{
	const struct leader *leader = exec->leader;
	if (has_committed) {
		return leader->db->rows.traces.last_number;
	}
	return later_of(leader->tracer.depends_on, exec->status != RAFT_OK ? leader->tracer.follows : 0);
}

/* The whole lock includes those of all earlier transactions. */
static void note_followed(const struct exec *exec)
{
	struct leader *leader = exec->leader;
	struct shared_commit *commit = &leader->db->commit;
	const uint64_t followed = parking_keys(leader) != NULL ? leader->tracer.follows : leader->db->rows.traces.last_number;
	if (followed > later_of(commit->last_settled, commit->last_followed) && tells_about_data(exec)) {
		commit->last_followed = followed;
	}
}

enum commit_step shared_commit_step(struct exec *exec, void (*resume)(struct exec *exec))
{
	struct commit_wait *wait = &exec->commit;
	if (wait->state == COMMIT_SETTLED) {
		return wait->status == RAFT_OK ? COMMIT_GO_ON : fail(exec, wait->status);
	}
	struct leader *leader = exec->leader;
	if (leader->db->active_leader != leader) {
		return COMMIT_GO_ON;
	}
	struct vfsMainFile *file = gateway_of(exec)->client.file;
	if (pending_are_abandoned(file)) {
		return fail(exec, RAFT_NOTLEADER);
	}
	const bool has_ended = sqlite3_txn_state(leader->conn, NULL) != SQLITE_TXN_WRITE;
	pending_show(file, !has_ended);

	const struct new_commit new = pending_examine(file);
	const bool has_committed = new.pages > 0 || (has_ended && !leader->parking.is_rollback && !trace_is_empty(&leader->tracer.own));
	wait->has_pages = new.pages > 0 && make_pending(exec, new);
	if (has_ended) {
		trace_clear(&leader->tracer.own);
	} else {
		note_followed(exec);
	}
	/* The statements of one request are not mixed with others. */
	wait->keeps_lock = (new.pages > 0 && !wait->has_pages) || (exec->tail != NULL && exec->tail[0] != '\0');
	if (!wait_for_commit(exec, commit_before_answer(exec, has_committed), COMMIT_WAITS, resume)) {
		return COMMIT_GO_ON;
	}
	wait->keeps_lock = wait->keeps_lock || (!has_ended && !parking_steps_aside(leader));
	return wait->keeps_lock ? COMMIT_WAIT : COMMIT_WAIT_WITHOUT_LOCK;
}

bool shared_commit_apply(struct db *db)
{
	struct shared_commit *commit = &db->commit;
	if (queue_empty(&commit->sent) || commit->apply.index != raft_last_applied(commit->raft) + 1) {
		return false;
	}
	pending_confirm(file_of_first(&commit->sent), &commit->end);
	return true;
}
