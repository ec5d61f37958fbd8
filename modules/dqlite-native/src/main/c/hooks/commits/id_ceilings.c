#include "id_ceilings.h"

#include <string.h>

#include "ceiling_table.h"
#include "hooks/clients/responses.h"
#include "src/message.h"
#include "src/server.h"
#include "src/utils.h"

enum {
	/* as many as PostgreSQL logs ahead */
	FIRST_STEP = 32,
	LARGEST_STEP = 64 * 1024,
	/* A step doubles if it has lasted less than the first of these, and begins anew if it has lasted more than the second. */
	BUSY_MILLISECONDS = 1000,
	QUIET_MILLISECONDS = 8000,
	/* A failover takes at most this part of the IDs that a smallint, an integer or a bigint has left. */
	PART_OF_THE_REST = 4,
};

static struct id_ceilings *ceilings_of(const struct leader *leader)
{
	return &leader->db->config->id_ceilings;
}

static int64_t given_by(struct id_ceilings *ceilings, const struct id_counter *counter)
{
	pthread_mutex_lock(&ceilings->ids.mutex);
	const int64_t given = counter->given;
	pthread_mutex_unlock(&ceilings->ids.mutex);
	return given;
}

/* How far a ceiling is put above an ID. An old table does not say which type it was declared with, so each end counts for all. */
static int64_t lead_of(const struct id_ceiling *ceiling, int64_t id)
{
	const int64_t end = id <= INT16_MAX ? INT16_MAX : id <= INT32_MAX ? INT32_MAX : INT64_MAX;
	const uint64_t most = ((uint64_t)end - (uint64_t)id) / PART_OF_THE_REST;
	return id != NO_ID ? (int64_t)(ceiling->step < most ? ceiling->step : most) : 0;
}

static void proceed(uv_timer_t *timer);

/* Raft must not be called from its callbacks, so the next entry and the answers follow in a later round of the loop. */
static void proceed_soon(struct id_ceilings *ceilings)
{
	if (!ceilings->has_stopped) {
		uv_timer_start(&ceilings->timer, proceed, 0, 0);
	}
}

static void make_due(struct id_ceilings *ceilings, struct id_counter *counter)
{
	if (!counter->ceiling.is_due) {
		counter->ceiling.is_due = true;
		counter->ceiling.next_due = ceilings->due;
		ceilings->due = counter;
	}
}

static void let_fall(struct id_ceilings *ceilings, struct id_counter *counter)
{
	counter->ceiling.may_fall = true;
	counter->ceiling.step = 0;
	make_due(ceilings, counter);
}

static int64_t newest(const struct id_ceiling *ceiling)
{
	return ceiling->sent > ceiling->durable ? ceiling->sent : ceiling->durable;
}

/* Raises a ceiling when half of its lead is used. Returns whether it covers the given IDs already. */
static bool keep_ahead(struct id_ceilings *ceilings, struct id_counter *counter)
{
	struct id_ceiling *ceiling = &counter->ceiling;
	const int64_t given = given_by(ceilings, counter);
	if (newest(ceiling) < given + lead_of(ceiling, given) / 2 && (!ceiling->is_due || ceiling->step == 0)) {
		const uint64_t now = uv_now(&ceilings->node->loop);
		if (ceiling->step == 0 || now - ceiling->raised_at > QUIET_MILLISECONDS) {
			ceiling->step = FIRST_STEP;
		} else if (now - ceiling->raised_at < BUSY_MILLISECONDS && ceiling->step < LARGEST_STEP) {
			ceiling->step *= 2;
		}
		ceiling->raised_at = now;
		make_due(ceilings, counter);
		proceed_soon(ceilings);
	}
	return given <= ceiling->durable;
}

static bool covers_statement(struct id_ceilings *ceilings, const struct id_writer *writer)
{
	bool covers = true;
	for (size_t i = 0; i < writer->uses.count; i++) {
		covers &= keep_ahead(ceilings, writer->uses.items[i].counter);
	}
	return covers;
}

static bool is_deleted(const struct id_ceilings *ceilings, const char *database)
{
	return registry__get(&ceilings->node->registry, database) == NULL;
}

static void end_round(struct id_ceilings *ceilings, int status)
{
	while (ceilings->sent != NULL) {
		struct id_counter *counter = ceilings->sent;
		ceilings->sent = counter->ceiling.next_sent;
		counter->ceiling.durable = status == RAFT_OK ? counter->ceiling.sent : counter->ceiling.durable;
		counter->ceiling.sent = NO_ID;
		if (!counter->ceiling.is_due && is_deleted(ceilings, counter->database)) {
			given_ids_remove(&ceilings->ids, counter);
		}
	}
	ceilings->failure = status;
	proceed_soon(ceilings);
}

static void entry_ended(struct raft_apply *apply, int status)
{
	end_round(CONTAINER_OF(apply, struct id_ceilings, apply), status);
}

/* A lower ceiling counts from now on, because its entry may be applied although it fails. */
static void choose_ceiling(struct id_counter *counter)
{
	struct id_ceiling *ceiling = &counter->ceiling;
	const int64_t wanted = counter->given + lead_of(ceiling, counter->given);
	if (wanted < ceiling->durable && ceiling->may_fall && counter->restarts == 0) {
		ceiling->durable = wanted;
	}
	ceiling->sent = wanted > ceiling->durable ? wanted : ceiling->durable;
	ceiling->is_due = ceiling->may_fall = false;
	ceiling->next_sent = ceiling->next_due;
}

static void report(struct id_ceilings *ceilings, const char *verb, int code)
{
	struct dqlite_node *node = ceilings->node;
	if (ceilings->reported_term != node->raft.current_term) {
		ceilings->reported_term = node->raft.current_term;
		notices_add(&node->config.notices, NOTICE_ERROR,
			    "The node can't %s its database " CEILING_DATABASE " (%s). Inserts that generate IDs fail until it can, because an ID could be given twice",
			    verb, sqlite3_errstr(code));
	}
}

static void send_due(struct id_ceilings *ceilings)
{
	struct raft *raft = &ceilings->node->raft;
	pthread_mutex_lock(&ceilings->ids.mutex);
	for (struct id_counter *counter = ceilings->due; counter != NULL; counter = counter->ceiling.next_due) {
		choose_ceiling(counter);
	}
	pthread_mutex_unlock(&ceilings->ids.mutex);
	ceilings->sent = ceilings->due;
	ceilings->due = NULL;
	ceilings->rounds++;
	if (raft_state(raft) != RAFT_LEADER || raft->current_term != ceilings->term) {
		end_round(ceilings, RAFT_NOTLEADER);
		return;
	}
	struct raft_buffer entry;
	const int code = ceiling_table_encode(ceilings->node, ceilings->sent, &entry);
	if (code != SQLITE_OK) {
		report(ceilings, "write", code);
	}
	const int rv = code != SQLITE_OK ? RAFT_IOERR : entry.base != NULL ? raft_apply(raft, &ceilings->apply, &entry, 1, entry_ended) : RAFT_OK;
	if (rv != RAFT_OK || entry.base == NULL) {
		raft_free(entry.base);
		end_round(ceilings, rv);
	}
}

/* Its answer has IDs that another leader could give again. The driver repeats a transaction that ends in either way. */
static void lose(struct exec *exec, int status)
{
	struct gateway *g = exec->data;
	g->req->buffer->offset = message__sizeof(&(struct message){ 0 });
	exec->status = RAFT_NOTLEADER;
	if (status == RAFT_NOTLEADER || status == RAFT_LEADERSHIPLOST) {
		gateway__close_leader(g);
	} else {
		client_end(g, FAILURE_LOST_WRITER, "the transaction was rolled back, because the node could not store which IDs it has given (%s). Repeat it",
			   raft_strerror(status));
	}
}

/* The table is only right for the leader that has read it, and its clients lose their databases with its term. */
static bool must_wait(struct id_ceilings *ceilings, struct leader *leader, int failure)
{
	const struct id_client *client = &leader->ids;
	failure = ceilings->has_stopped || leader->close_cb != NULL ? RAFT_NOTLEADER : failure;
	if (client->round != 0) {
		return failure == RAFT_OK && ceilings->rounds - (ceilings->sent != NULL) < client->round;
	}
	const bool is_covered = covers_statement(ceilings, &client->writer);
	if (!is_covered && failure != RAFT_OK) {
		lose(leader->exec, failure);
	}
	return !is_covered && failure == RAFT_OK;
}

static void resume_waiting(struct id_ceilings *ceilings)
{
	const int failure = ceilings->failure;
	ceilings->failure = RAFT_OK;
	/* A statement that is resumed passes the lock to one that may come to wait. */
	queue waiting;
	queue_move(&ceilings->waiting, &waiting);
	while (!queue_empty(&waiting)) {
		struct leader *leader = QUEUE_DATA(queue_head(&waiting), struct leader, ids.link);
		queue_remove(&leader->ids.link);
		if (must_wait(ceilings, leader, failure)) {
			queue_insert_tail(&ceilings->waiting, &leader->ids.link);
		} else {
			leader->ids.resume(leader->exec);
		}
	}
}

static void proceed(uv_timer_t *timer)
{
	struct id_ceilings *ceilings = CONTAINER_OF(timer, struct id_ceilings, timer);
	resume_waiting(ceilings);
	if (ceilings->due != NULL && ceilings->sent == NULL) {
		send_due(ceilings);
	}
}

static bool begins_wait(struct leader *leader, void (*resume)(struct exec *exec))
{
	struct id_ceilings *ceilings = ceilings_of(leader);
	if (!must_wait(ceilings, leader, RAFT_OK)) {
		return false;
	}
	leader->ids.resume = resume;
	queue_insert_tail(&ceilings->waiting, &leader->ids.link);
	proceed_soon(ceilings);
	return true;
}

void id_ceilings_start(struct dqlite_node *node)
{
	struct id_ceilings *ceilings = &node->config.id_ceilings;
	ceilings->node = node;
	given_ids_init(&ceilings->ids);
	queue_init(&ceilings->waiting);
	uv_timer_init(&node->loop, &ceilings->timer);
}

void id_ceilings_stop(struct dqlite_node *node)
{
	struct id_ceilings *ceilings = &node->config.id_ceilings;
	ceilings->has_stopped = true;
	uv_timer_stop(&ceilings->timer);
	resume_waiting(ceilings);
}

int id_ceilings_open(struct leader *leader)
{
	struct id_ceilings *ceilings = ceilings_of(leader);
	return ceilings->node != NULL ? id_writer_open(&leader->ids.writer, leader->conn, &ceilings->ids, leader->db->filename) : SQLITE_OK;
}

void id_ceilings_forget(struct db *db)
{
	struct id_ceilings *ceilings = &db->config->id_ceilings;
	if (ceilings->node == NULL || ceilings->has_stopped) {
		return;
	}
	pthread_mutex_lock(&ceilings->ids.mutex);
	for (struct id_counter *counter = NULL; (counter = given_ids_next(&ceilings->ids, counter)) != NULL;) {
		if (strcmp(counter->database, db->filename) == 0) {
			counter->given = NO_ID;
			let_fall(ceilings, counter);
			proceed_soon(ceilings);
		}
	}
	pthread_mutex_unlock(&ceilings->ids.mutex);
}

/* A database may have been deleted under a leader that has left its rows. They go with the next entry. */
static int take_row(struct dqlite_node *node, const char *database, const char *table, int64_t id)
{
	struct id_ceilings *ceilings = &node->config.id_ceilings;
	pthread_mutex_lock(&ceilings->ids.mutex);
	struct id_counter *counter = given_ids_add(&ceilings->ids, database, table);
	if (counter != NULL && is_deleted(ceilings, database)) {
		let_fall(ceilings, counter);
	} else if (counter != NULL) {
		counter->given = counter->ceiling.durable = id;
	}
	pthread_mutex_unlock(&ceilings->ids.mutex);
	return counter != NULL ? SQLITE_OK : SQLITE_NOMEM;
}

/* What this node has given in an earlier term is below the ceilings, unless another leader has restarted the counter since. */
static int read_table(struct id_ceilings *ceilings)
{
	pthread_mutex_lock(&ceilings->ids.mutex);
	for (struct id_counter *counter = NULL; (counter = given_ids_next(&ceilings->ids, counter)) != NULL;) {
		counter->given = counter->ceiling.durable = NO_ID;
		counter->ceiling.step = 0;
	}
	pthread_mutex_unlock(&ceilings->ids.mutex);
	const int rv = ceiling_table_read(ceilings->node, take_row);
	if (rv == SQLITE_OK) {
		ceilings->term = ceilings->node->raft.current_term;
	} else {
		report(ceilings, "read", rv);
	}
	return rv;
}

/* A connection that is not closing was opened in this term, so its statement has waited for the entries of earlier ones. */
int id_ceilings_before_run(struct exec *exec)
{
	struct leader *leader = exec->leader;
	struct id_ceilings *ceilings = ceilings_of(leader);
	if (ceilings->node == NULL) {
		return RAFT_OK;
	}
	if (leader->db->active_leader == leader && ceilings->sent != NULL && strcmp(leader->db->filename, CEILING_DATABASE) == 0) {
		return RAFT_BUSY;
	}
	int refusal = SQLITE_OK;
	if (ceilings->term != leader->raft->current_term) {
		refusal = raft_state(leader->raft) == RAFT_LEADER && leader->close_cb == NULL ? read_table(ceilings) : SQLITE_IOERR_NOT_LEADER;
	}
	id_writer_begin_statement(&leader->ids.writer, reservation_is_held(leader), refusal);
	leader->ids.has_run = true;
	leader->ids.round = 0;
	return RAFT_OK;
}

static void end_rows(struct exec *exec)
{
	sqlite3_reset(exec->stmt);
	leader_exec_resume(exec);
}

static void offer_rows_again(struct exec *exec)
{
	if (exec->status != RAFT_OK) {
		end_rows(exec);
	} else {
		query_work_done(&((struct gateway *)exec->data)->work, SQLITE_ROW);
	}
}

bool id_ceilings_hold_rows(struct exec *exec)
{
	if (exec->leader->ids.writer.uses.count == 0) {
		return false;
	}
	if (begins_wait(exec->leader, offer_rows_again)) {
		return true;
	}
	if (exec->status == RAFT_OK) {
		return false;
	}
	end_rows(exec);
	return true;
}

/* Returns whether the commit must wait for the next round. */
static bool end_transaction(struct id_ceilings *ceilings, struct id_writer *writer, bool has_committed)
{
	bool falls = false;
	for (size_t i = 0; has_committed && i < writer->restarts.count; i++) {
		struct id_counter *counter = writer->restarts.items[i].counter;
		if (newest(&counter->ceiling) > given_by(ceilings, counter)) {
			let_fall(ceilings, counter);
			falls = true;
		}
	}
	id_writer_end_transaction(writer, has_committed);
	for (size_t i = 0; i < writer->uses.count; i++) {
		struct id_counter *counter = writer->uses.items[i].counter;
		if (falls) {
			/* A renamed table takes over the ceiling of its old name. */
			make_due(ceilings, counter);
		} else if (counter->ceiling.step != 0) {
			keep_ahead(ceilings, counter);
		}
	}
	return falls;
}

bool id_ceilings_hold_answer(struct exec *exec, void (*resume)(struct exec *exec))
{
	struct leader *leader = exec->leader;
	struct id_client *client = &leader->ids;
	struct id_ceilings *ceilings = ceilings_of(leader);
	if (!client->has_run) {
		return false;
	}
	client->has_run = false;
	if (exec->status != RAFT_OK) {
		id_writer_fail_statement(&client->writer);
	}
	if (!sqlite3_get_autocommit(leader->conn)) {
		return client->writer.uses.count > 0 && begins_wait(leader, resume);
	}
	client->round = ceilings->rounds + 1;
	return end_transaction(ceilings, &client->writer, exec->status == RAFT_OK) && begins_wait(leader, resume);
}

int handle_return_ids(struct gateway *g, struct handle *req)
{
	struct id_ceilings *ceilings = &g->config->id_ceilings;
	if (ceilings->node == NULL || raft_state(g->raft) != RAFT_LEADER || g->raft->current_term != ceilings->term) {
		respond_word(req, false);
		return 0;
	}
	pthread_mutex_lock(&ceilings->ids.mutex);
	for (struct id_counter *counter = NULL; (counter = given_ids_next(&ceilings->ids, counter)) != NULL;) {
		if (newest(&counter->ceiling) > counter->given && counter->restarts == 0) {
			let_fall(ceilings, counter);
		}
	}
	pthread_mutex_unlock(&ceilings->ids.mutex);
	proceed_soon(ceilings);
	respond_word(req, ceilings->due != NULL || ceilings->sent != NULL);
	return 0;
}
