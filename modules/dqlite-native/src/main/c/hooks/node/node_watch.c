#include "node_watch.h"

#include <inttypes.h>

#include "base/freed_pages.h"
#include "hooks/clients/hang_up.h"
#include "hooks/clients/streamed_dump.h"
#include "hooks/commits/id_ceilings.h"
#include "hooks/commits/large_commit.h"
#include "hooks/commits/lock_reports.h"
#include "hooks/members/catch_up.h"
#include "hooks/members/patience.h"
#include "hooks/statements/page_cache.h"
#include "hooks/statements/temporary_files.h"
#include "hooks/vfs/file_state.h"
#include "hooks/vfs/generations.h"
#include "hooks/vfs/page_counts.h"
#include "src/conn.h"
#include "src/server.h"
#include "src/utils.h"

enum {
	INTERVAL_MILLISECONDS = 100,
	/* for the client of an ended connection to read on, before its socket is closed */
	READING_MILLISECONDS = 500,
};

static void warn(struct gateway *g, const char *what, const char *why)
{
	char client[CLIENT_NAME_SIZE * 2];
	char statement[CLIENT_STATEMENT_SIZE];
	client_describe(g, client, sizeof client);
	client_statement(g, statement);
	notices_add(&g->config->notices, NOTICE_WARNING, "The %s of %s on the database %s %s. Its last statement: %s", what, client,
		    g->leader->db->filename, why, statement);
}

/* A transaction is not idle while one of its inner ones has the lock, or while these follow each other. */
static uint64_t last_activity(const struct gateway *g, uint64_t now)
{
	const struct db *db = g->leader->db;
	const struct parking *parking = &g->leader->parking;
	if (parking->is_open && parking->inner_began_ns / 1000000 > g->client.active_at) {
		return parking->inner_began_ns / 1000000 < now ? parking->inner_began_ns / 1000000 : now;
	}
	if (db->active_leader == g->leader || parking->is_open) {
		return g->client.active_at;
	}
	const uint64_t free_since = db->lock.held_since_ns / 1000000;
	if (db->active_leader != NULL || free_since > now) {
		return now;
	}
	return free_since > g->client.active_at ? free_since : g->client.active_at;
}

static void watch_writer(struct gateway *g, uint64_t now)
{
	const uint64_t active_at = last_activity(g, now);
	const uint64_t limit = g->config->limits.idle_transaction_timeout;
	if (limit == 0 || g->client.may_idle || !client_is_idle(g) || now - active_at < limit) {
		return;
	}
	if (client_blocks_writers(g, active_at)) {
		char why[160];
		snprintf(why, sizeof why,
			 "was rolled back, because it was idle for %" PRIu64 " ms and blocked other writers"
			 " (idle-transaction-timeout is %" PRIu64 " ms)",
			 now - active_at, limit);
		warn(g, "transaction", why);
		client_end(g, FAILURE_IDLE_TRANSACTION, "the transaction %s. Do slow work before or after a transaction", why);
	}
}

static bool end_if_lost(struct conn *c, uint64_t now)
{
	struct gateway *g = &c->gateway;
	const uint64_t silence = client_machine_watch(c, now);
	if (silence == 0) {
		return false;
	}
	char why[200];
	snprintf(why, sizeof why,
		 "was rolled back, because its machine did not answer for %" PRIu64 " ms while it held or awaited the write lock"
		 " (lost-writer-timeout is %" PRIu64 " ms)",
		 silence, g->config->limits.lost_writer_timeout);
	warn(g, "transaction", why);
	client_end(g, FAILURE_LOST_WRITER, "the transaction %s. Repeat it, and check the network", why);
	return true;
}

static void end_read(struct gateway *g, const char *why)
{
	warn(g, "open read", why);
	client_end(g, FAILURE_OLD_READER, "the read %s. Close results and end transactions sooner", why);
}

/*
 * A read keeps the old pages of what is changed later, on the disk. It is only ended if that goes on after the warning, so one large
 * commit alone does not end it. Each generation that is read also keeps some memory, so the oldest reads end if there are many.
 */
static void watch_reader(struct gateway *g, struct file_state file)
{
	struct client *client = &g->client;
	const struct node_limits *limits = &g->config->limits;
	const uint64_t on_disk = limits->reader_backlog_is_default != 0 ? g->config->disk_room.for_data : 0;
	const uint64_t limit = on_disk > limits->reader_backlog ? on_disk : limits->reader_backlog;
	if (!file.has_read_lock || limit == 0) {
		return;
	}
	if (!client->backlog.is_known) {
		client->backlog.is_known = true;
		client->backlog.at_start = file.changes;
		client->backlog.at_warning = 0;
	}
	const uint64_t backlog = file.changes - client->backlog.at_start;
	char why[160];
	if (on_disk != 0 && generations_after(client->file) > 2 * limits->reader_backlog) {
		snprintf(why, sizeof why, "was ended, because it was the oldest of several long reads that kept more than %" PRIu64
			 " MB of memory (reader-backlog)", (2 * limits->reader_backlog) >> 20);
		end_read(g, why);
	} else if (client->backlog.at_warning == 0 && backlog > limit / 2) {
		client->backlog.at_warning = backlog;
		snprintf(why, sizeof why, "keeps the old pages of %" PRIu64 " MB of later changes, and will be ended if they grow by %" PRIu64
			 " MB (reader-backlog)", backlog >> 20, (limit / 2) >> 20);
		warn(g, "open read", why);
	} else if (client->backlog.at_warning != 0 && backlog > client->backlog.at_warning + limit / 2) {
		snprintf(why, sizeof why, "was ended, because it kept the old pages of %" PRIu64 " MB of later changes"
			 " (reader-backlog is %" PRIu64 " MB)", backlog >> 20, limit >> 20);
		end_read(g, why);
	}
}

static void end_cancelled(struct gateway *g)
{
	char wait[CLIENT_TEXT_SIZE];
	const bool has_waited = lock_reports_describe(g->leader, wait);
	client_end(g, FAILURE_CANCELLED, "the statement was cancelled, and its transaction is rolled back%s%s", has_waited ? ". It " : "", has_waited ? wait : "");
}

static void watch_client(struct conn *c, struct file_state file, uint64_t now)
{
	struct gateway *g = &c->gateway;
	if (g->client.end.code != 0) {
		if (client_is_sending(g) && now - g->client.end.at > READING_MILLISECONDS) {
			conn__stop(c);
		}
	} else if (g->req != NULL && has_hung_up(c->transport.stream)) {
		end_cancelled(g);
	} else if (is_reader(g) && memory_account_is_in_the_way(&g->client.run.memory, &g->config->memory_budget)) {
		const char *why = "was ended, because it held memory that the application needed (statement-memory)";
		warn(g, "open read", why);
		client_end(g, FAILURE_OLD_READER, "the read %s. Repeat it, and let it sort less", why);
	} else if (end_if_lost(c, now)) {
		return;
	} else if (g->leader->db->active_leader == g->leader || reservation_is_held(g->leader) || g->leader->parking.is_open) {
		if (g->leader->db->active_leader == g->leader) {
			large_commit_tell_progress(g);
		} else if (g->leader->parking.query == QUERY_IS_PRIVATE || g->leader->parking.rows.is_detached) {
			watch_reader(g, file);
		}
		watch_writer(g, now);
	} else {
		watch_reader(g, file);
	}
}

/* Whether entries are due, and none was applied since the last look. */
static bool is_stalled(struct dqlite_node *node)
{
	struct raft *raft = &node->raft;
	const raft_index due = raft_state(raft) == RAFT_LEADER ? raft_last_index(raft) : raft->commit_index;
	return raft_last_applied(raft) < due && raft_last_applied(raft) == node->watch.applied_index;
}

uint64_t node_watch_stalled(struct dqlite_node *node)
{
	return is_stalled(node) ? uv_now(&node->loop) - node->watch.progress_at : 0;
}

/* If the node wins the next election, nothing else shows why a long transaction has begun again. */
static void watch_leadership(struct dqlite_node *node)
{
	const uint64_t term = raft_state(&node->raft) == RAFT_LEADER ? node->raft.current_term : 0;
	if (node->watch.led_term != 0 && node->watch.led_term != term) {
		notices_add(&node->config.notices, NOTICE_INFO,
			    "The dqlite node at %s has stopped leading after term %" PRIu64 ", and its open transactions have ended."
			    " Unless it has handed over, it was cut off or too slow: check the load and the network, or raise network-latency",
			    node->config.address, node->watch.led_term);
	}
	node->watch.led_term = term;
}

static void watch_raft(struct dqlite_node *node, uint64_t now)
{
	struct raft *raft = &node->raft;
	struct node_watch *watch = &node->watch;
	watch_leadership(node);
	patience_watch(node);
	page_care_watch(node);
	damage_policy_watch(node);
	node_fault_watch(node);
	if (node->config.snapshots.receiving_from != 0) {
		pulse_on_part(raft, node->config.snapshots.receiving_from);
	}
	catch_up_keep_needed(raft);
	drafts_watch(node);
	snapshot_pace_watch(raft, page_counts_update(&node->vfs).data + drafts_size(node->config.drafts));
	snapshot_retry_watch(node);
	if (!is_stalled(node)) {
		watch->applied_index = raft_last_applied(raft);
		watch->progress_at = now;
	}
}

/* Idle connections would keep their generations. */
static void free_old_generations(struct dqlite_node *node)
{
	queue *item;
	QUEUE_FOREACH(item, &node->conns)
	{
		const struct leader *leader = QUEUE_DATA(item, struct conn, queue)->gateway.leader;
		if (leader != NULL && leader->exec == NULL) {
			generation_follow(leader->conn);
		}
	}
	QUEUE_FOREACH(item, &node->registry.dbs)
	{
		sqlite3 *follower = QUEUE_DATA(item, struct db, queue)->follower;
		if (follower != NULL) {
			generation_follow(follower);
		}
	}
	node->config.workspace.old_generations = generations_measure(&node->vfs);
}

static void look(uv_timer_t *timer)
{
	struct dqlite_node *node = CONTAINER_OF(timer, struct dqlite_node, watch.timer);
	if (!node->running) {
		return;
	}
	const uint64_t now = uv_now(&node->loop);
	free_old_generations(node);
	uint64_t largest_database = 0;
	queue *item;
	QUEUE_FOREACH(item, &node->conns)
	{
		struct conn *c = QUEUE_DATA(item, struct conn, queue);
		if (!c->closed) {
			held_responses_flush(c);
		}
		streamed_dump_watch(c);
		if (!c->closed && c->gateway.leader != NULL) {
			const struct file_state file = file_state_of(c->gateway.client.file);
			largest_database = file.database_size > largest_database ? file.database_size : largest_database;
			watch_client(c, file, now);
		}
	}
	QUEUE_FOREACH(item, &node->registry.dbs)
	{
		shared_commit_proceed_soon(&QUEUE_DATA(item, struct db, queue)->commit);
	}
	disk_room_watch(node);
	member_memory_update(&node->raft);
	node->config.workspace.largest_database = largest_database;
	workspace_divide(node);
	watch_raft(node, now);
}

void node_watch_start(struct dqlite_node *node)
{
	/* An ID from before a restart should not name another connection. */
	uint16_t thousands;
	sqlite3_randomness(sizeof thousands, &thousands);
	node->watch = (struct node_watch){ .connections = thousands % 1000u * 1000u, .progress_at = uv_now(&node->loop) };
	member_memory_start(&node->raft, node->config.limits.workspace, !disk_room_is_memory(node->config.raft_dir));
	page_cache_fit(node->config.limits.workspace);
	freed_pages_fit(node->config.limits.workspace);
	temporary_room_of(&node->vfs)->directory = node->config.raft_dir;
	disk_room_watch(node);
	workspace_divide(node);
	id_ceilings_start(node);
	uv_timer_init(&node->loop, &node->watch.timer);
	uv_timer_start(&node->watch.timer, look, INTERVAL_MILLISECONDS, INTERVAL_MILLISECONDS);
}

void node_watch_close(struct dqlite_node *node)
{
	uv_close((uv_handle_t *)&node->watch.timer, NULL);
	uv_close((uv_handle_t *)&node->config.id_ceilings.timer, NULL);
}
