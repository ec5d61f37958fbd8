#include "data_quota.h"

#include <inttypes.h>
#include <stdio.h>

#include "hooks/clients/responses.h"
#include "hooks/statements/statement_text.h"
#include "hooks/vfs/page_counts.h"
#include "src/gateway.h"
#include "src/server.h"

bool data_quota_follows_disk(const struct raft *r)
{
	const uint64_t disk = member_memory_disk_quota(r);
	return disk != 0 && (member_memory_quota(r) == 0 || disk < member_memory_quota(r));
}

uint64_t data_quota(struct raft *r)
{
	return data_quota_follows_disk(r) ? member_memory_disk_quota(r) : member_memory_quota(r);
}

static enum write_purpose purpose_of(const struct exec *exec, const char *sql)
{
	if (sqlite3_stmt_readonly(exec->stmt)) {
		return text_begins_with(sql, "SELECT 'dqlite_maintenance'") ? WRITES_TO_MAINTAIN : WRITES_TO_DELETE;
	}
	const bool adds = !text_begins_with(sql, "BEGIN") && !text_begins_with(sql, "DELETE") && !text_begins_with(sql, "DROP");
	return adds ? WRITES_TO_ADD : WRITES_TO_DELETE;
}

static uint64_t allowance(enum write_purpose purpose, uint64_t quota)
{
	return purpose == WRITES_TO_MAINTAIN ? quota / 2 : purpose == WRITES_TO_DELETE ? quota / 8 : 0;
}

/* Those that a detached transaction may add. Its commit is counted like any other. */
static uint32_t pages_below(struct gateway *g, uint64_t ceiling)
{
	sqlite3_vfs *vfs = &node_of(g)->vfs;
	if (ceiling == 0) {
		return UINT32_MAX;
	}
	const uint64_t data = page_counts_update(vfs).data;
	const uint64_t pages = ((ceiling > data ? ceiling - data : 0) + page_counts_free_in(vfs, g->leader->db->filename)) / g->config->vfs.page_size;
	return pages < UINT32_MAX ? (uint32_t)pages : UINT32_MAX;
}

void data_quota_before(struct exec *exec)
{
	struct gateway *g = exec->data;
	struct client *client = &g->client;
	struct row_writer *rows = &g->leader->parking.rows;
	if (!client->run.holds_write_lock && !rows->is_detached) {
		return;
	}
	const uint64_t quota = data_quota(g->raft);
	if (quota != 0 && sqlite3_txn_state(g->leader->conn, "main") != SQLITE_TXN_WRITE) {
		page_counts_update(&node_of(g)->vfs);
		client->purpose = g->leader->parking.lacks_pages ? client->purpose : WRITES_TO_DELETE;
	}
	if (client->purpose == WRITES_TO_DELETE) {
		client->purpose = purpose_of(exec, client->statement);
	}
	const uint64_t reserved = g->config->reserved_for_copies < quota ? g->config->reserved_for_copies : 0;
	const uint64_t ceiling = quota - reserved + allowance(client->purpose, quota);
	if (client->run.holds_write_lock) {
		page_counts_set_ceiling(client->file, ceiling);
	} else {
		rows->limits.added = (struct page_limit){ pages_below(g, ceiling), FAILURE_DATA_QUOTA };
	}
}

static void refuse(struct gateway *g, struct handle *req, const char *what)
{
	const char *scarce = data_quota_follows_disk(g->raft) ? "disk space" : "memory";
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "the database is full: there is no room for %s. The databases take %.1f MB, and the %s of the smallest node"
		 " allows a quota of %.1f MB. Delete rows, tables or branches, or give all nodes more %s. With versions, then call"
		 " dolt_commit and dolt_gc. VACUUM passes the free space of one database on to the others",
		 what, (double)page_counts_update(&node_of(g)->vfs).data / (1 << 20), scarce, (double)data_quota(g->raft) / (1 << 20), scarce);
	failure(req, FAILURE_DATA_QUOTA, text);
}

bool data_quota_report(struct gateway *g, struct handle *req, int status)
{
	if (status != RAFT_ERROR || sqlite3_extended_errcode(g->leader->conn) != FAILURE_DATA_QUOTA) {
		return false;
	}
	refuse(g, req, "the transaction");
	return true;
}

bool data_quota_reserve(struct gateway *g, struct handle *req, uint64_t bytes)
{
	const uint64_t quota = data_quota(g->raft);
	if (quota != 0 && bytes > 0 && page_counts_update(&node_of(g)->vfs).data + g->config->reserved_for_copies + bytes > quota) {
		refuse(g, req, "the copy");
		return false;
	}
	g->config->reserved_for_copies += bytes;
	return true;
}

void data_quota_release(struct gateway *g, uint64_t bytes)
{
	g->config->reserved_for_copies -= bytes;
}
