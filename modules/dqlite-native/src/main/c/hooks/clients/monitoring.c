#include "monitoring.h"

#include <inttypes.h>

#include "hooks/commits/data_quota.h"
#include "hooks/commits/large_commit.h"
#include "hooks/commits/log_format.h"
#include "hooks/statements/statement_text.h"
#include "hooks/statements/temporary_files.h"
#include "hooks/vfs/file_state.h"
#include "hooks/vfs/page_counts.h"
#include "responses.h"
#include "src/conn.h"
#include "src/raft/progress.h"
#include "src/request.h"
#include "src/server.h"
#include "src/utils.h"
#include "storage/page_file.h"

/* The bits of the answer to an introduction */
enum {
	FEATURE_SHARED_COMMIT = 1,
	FEATURE_FUNCTIONS_AND_MARKS = 2,
	FEATURE_RESERVATIONS = 4,
	FEATURE_RECEIPTS = 8,
	FEATURE_SECOND_FUNCTIONS = 16,
	FEATURE_ROW_LOCKS = 32,
	FEATURE_ID_CEILINGS = 64,
	FEATURE_FORMS = 128,
	FEATURE_FORMS_EVERYWHERE = 256
};

/* Returns NULL unless the connection has a database. */
static struct gateway *open_gateway(queue *item)
{
	struct gateway *g = &QUEUE_DATA(item, struct conn, queue)->gateway;
	return g->leader != NULL ? g : NULL;
}

static const char *state_of(const struct gateway *g, struct file_state file)
{
	if (g->req == NULL && reservation_is_held(g->leader)) {
		return "stepped aside";
	}
	if (g->req == NULL) {
		return g->client.in_transaction ? "idle in transaction" : "idle";
	}
	if (client_is_waiting(g)) {
		return lock_queue_awaits_turn(g->leader) ? "waiting for its turn" : "waiting for lock";
	}
	const enum commit_state wait = g->leader->parking.query == QUERY_IS_PRIVATE ? COMMIT_HOLDS_BACK : COMMIT_WAITS;
	if (file.is_committing || g->client.large_commit != NULL || (g->leader->exec != NULL && g->leader->exec->commit.state == wait)) {
		return "committing";
	}
	return client_is_sending(g) ? "sending" : "running";
}

static void add_connection(struct table *table, const struct gateway *g)
{
	const struct client *client = &g->client;
	const struct db *db = g->leader->db;
	const struct file_state file = file_state_of(client->file);
	const uint64_t now = client_now(g);
	const bool is_aside = reservation_is_held(g->leader);
	const struct parking *parking = &g->leader->parking;
	const bool writes = db->active_leader == g->leader || is_aside || parking->is_open;
	const bool has_rows = parking_is_logged(g->leader) && !parking->is_exclusive && (parking->rows.is_detached || !parking_guards_tables(g->leader));
	const uint64_t writes_since_ns = parking->is_open ? parking->opened_ns : is_aside ? g->leader->reservation.since_ns : db->lock.held_since_ns;
	const uint64_t read_lock_ms = file.has_read_lock ? now - client->locked_at : 0;
	char statement[CLIENT_STATEMENT_SIZE];
	client_statement(g, statement);
	table_add(table, (struct value[]){
				 TABLE_NUMBER(client->id),
				 TABLE_TEXT(client->name),
				 TABLE_TEXT(client->address),
				 TABLE_TEXT(db->filename),
				 TABLE_NUMBER(now - client->connected_at),
				 TABLE_TEXT(state_of(g, file)),
				 TABLE_NUMBER(now - client->active_at),
				 TABLE_TEXT(has_rows ? "rows" : writes ? "write" : file.has_read_lock ? "read" : "none"),
				 TABLE_NUMBER(writes ? (uv_hrtime() - writes_since_ns) / 1000000 : read_lock_ms),
				 TABLE_TEXT(statement),
				 TABLE_NUMBER(lock_queue_waiters(g->leader)),
			 });
}

int handle_connections(struct gateway *g, struct handle *req)
{
	static const char *const columns[] = { "id",	"client",   "address", "database", "age_ms",
					       "state", "state_ms", "lock",    "lock_ms",  "statement", "waiters" };
	struct table table = table_begin(req, columns, sizeof columns / sizeof *columns);
	queue *item;
	QUEUE_FOREACH(item, &node_of(g)->conns)
	{
		if (open_gateway(item) != NULL) {
			add_connection(&table, open_gateway(item));
		}
	}
	table_respond(&table);
	return 0;
}

int handle_end_connection(struct gateway *g, struct handle *req)
{
	struct request_end_connection request = { 0 };
	int rv = request_end_connection__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	char text[CLIENT_NAME_SIZE * 2];
	queue *item;
	QUEUE_FOREACH(item, &node_of(g)->conns)
	{
		struct gateway *target = open_gateway(item);
		if (target != NULL && target->client.id == request.id) {
			client_describe(target, text, sizeof text);
			notices_add(&g->config->notices, NOTICE_WARNING, "An operator has ended %s.", text);
			client_end(target, FAILURE_ENDED_BY_OPERATOR,
				   "an operator has ended the connection, and its transaction is rolled back");
			respond_empty(req);
			return 0;
		}
	}
	snprintf(text, sizeof text, "there is no connection %" PRIu64, request.id);
	failure(req, SQLITE_NOTFOUND, text);
	return 0;
}

static void add_value(struct table *table, const char *name, uint64_t node, uint64_t value)
{
	table_add(table, (struct value[]){ TABLE_TEXT(name), TABLE_NUMBER(node), TABLE_NUMBER(value) });
}

static void add_lags(struct table *table, struct raft *raft)
{
	for (unsigned i = 0; i < raft->configuration.n; i++) {
		const struct raft_server *member = &raft->configuration.servers[i];
		const raft_index stored = raft->leader_state.progress[i].match_index;
		if (member->id != raft->id && member->role != RAFT_SPARE) {
			add_value(table, "lag_entries", member->id, raft_last_index(raft) > stored ? raft_last_index(raft) - stored : 0);
		}
	}
}

static void add_sizes(struct table *table, struct dqlite_node *node)
{
	add_value(table, "data_bytes", 0, page_counts_update(&node->vfs).data);
	add_value(table, "data_quota_bytes", 0, data_quota(&node->raft));
	add_value(table, "data_quota_follows_disk", 0, data_quota_follows_disk(&node->raft));
	const struct page_file_meters file = page_file_meters(node->config.snapshots.file);
	add_value(table, "cache_bytes", 0, file.cache_bytes);
	add_value(table, "cache_hits", 0, file.hits);
	add_value(table, "cache_misses", 0, file.misses);
	add_value(table, "page_file_bytes", 0, node->config.disk_room.file_bytes);
	add_value(table, "has_damaged_page", 0, node->config.page_mending.pages.count > 0);
	add_value(table, "scrubbed_bytes", 0, node->config.page_care.reported.verified * SLOT_SIZE);
	queue *item;
	QUEUE_FOREACH(item, &node->registry.dbs)
	{
		const char *database = QUEUE_DATA(item, struct db, queue)->filename;
		const uint64_t bytes = page_counts_free_in(&node->vfs, database);
		if (bytes > 0) {
			char name[CLIENT_TEXT_SIZE];
			snprintf(name, sizeof name, "free_bytes:%s", database);
			add_value(table, name, 0, bytes);
		}
	}
}

static void add_large_work(struct table *table, struct dqlite_node *node)
{
	const struct commit_progress all = large_commits_progress(node);
	add_value(table, "parts_bytes", 0, all.sent);
	add_value(table, "parts_total_bytes", 0, all.total);
	add_value(table, "draft_bytes", 0, drafts_size(node->config.drafts));
	add_value(table, "temporary_bytes", 0, temporary_room_of(&node->vfs)->on_disk);
}

/* Only the holder of each write lock counts. The others wait for that lock. */
static uint64_t count_paused_writers(struct dqlite_node *node)
{
	uint64_t count = 0;
	queue *item;
	QUEUE_FOREACH(item, &node->conns)
	{
		const struct gateway *g = open_gateway(item);
		count += g != NULL && g->client.write_pause.resume != NULL;
	}
	return count;
}

int handle_status(struct gateway *g, struct handle *req)
{
	static const char *const columns[] = { "name", "node", "value" };
	struct table table = table_begin(req, columns, sizeof columns / sizeof *columns);
	struct raft *raft = g->raft;
	const struct lock_meters *locks = &g->config->lock_meters;
	add_value(&table, "raft_state", 0, (uint64_t)raft_state(raft));
	add_value(&table, "term", 0, raft->current_term);
	add_value(&table, "last_index", 0, raft_last_index(raft));
	add_value(&table, "stored_index", 0, raft->last_stored);
	add_value(&table, "commit_index", 0, raft->commit_index);
	add_value(&table, "applied_index", 0, raft_last_applied(raft));
	add_value(&table, "stalled_ms", 0, node_watch_stalled(node_of(g)));
	add_value(&table, "paused_writers", 0, count_paused_writers(node_of(g)));
	add_value(&table, "write_ahead_bytes", 0, page_counts_update(&node_of(g)->vfs).wal + g->config->workspace.old_generations);
	add_value(&table, "log_format", 0, workspace_follow_log_format(node_of(g)));
	add_value(&table, "newest_log_format", 0, NEWEST_LOG_FORMAT);
	add_value(&table, "lock_waits", 0, locks->waits);
	add_value(&table, "lock_wait_us", 0, locks->wait_ns / 1000);
	add_value(&table, "lock_timeouts", 0, locks->timeouts);
	add_value(&table, "lock_holds", 0, locks->holds);
	add_value(&table, "lock_hold_us", 0, locks->hold_ns / 1000);
	add_value(&table, "archive_state", 0, g->config->archive_state);
	add_sizes(&table, node_of(g));
	add_large_work(&table, node_of(g));
	if (raft_state(raft) == RAFT_LEADER) {
		add_lags(&table, raft);
	}
	table_respond(&table);
	return 0;
}

void dqlite_node_set_archive_state(dqlite_node *node, unsigned state)
{
	node->config.archive_state = state;
}

static uint64_t features_of_forms(struct gateway *g)
{
	if (g->config->java_functions == NULL) {
		return 0;
	}
	return FEATURE_FORMS | (log_format_of(node_of(g)) >= LOG_WITH_FORMS ? FEATURE_FORMS_EVERYWHERE : 0);
}

int handle_introduce(struct gateway *g, struct handle *req)
{
	struct request_introduce request = { 0 };
	int rv = request_introduce__decode(&req->cursor, &request);
	if (rv != 0) {
		return rv;
	}
	text_as_line(g->client.name, sizeof g->client.name, request.client);
	reader_introduced(g, request.client);
	g->client.may_idle = request.may_idle != 0;
	g->client.is_introduced = true;
	if (uint64__decode(&req->cursor, &g->client.lock_wait) != 0) {
		g->client.lock_wait = UINT64_MAX;
	}
	respond_word(req, FEATURE_FUNCTIONS_AND_MARKS | FEATURE_RESERVATIONS | FEATURE_RECEIPTS | FEATURE_SECOND_FUNCTIONS | FEATURE_ID_CEILINGS |
				  features_of_forms(g) |
				  (g->config->limits.shared_commit != 0 ? FEATURE_SHARED_COMMIT | FEATURE_ROW_LOCKS : 0));
	return 0;
}
