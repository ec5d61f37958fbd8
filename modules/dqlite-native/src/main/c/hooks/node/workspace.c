#include "workspace.h"

#include "hooks/clients/client_buffers.h"
#include "hooks/clients/streamed_dump.h"
#include "hooks/commits/log_format.h"
#include "hooks/statements/temporary_files.h"
#include "hooks/vfs/page_counts.h"
#include "src/conn.h"
#include "src/server.h"

enum {
	MEGABYTE = 1 << 20,
	PERCENT_FOR_PAGES = 40,
	/* This part counts as spare whatever is taken, so that the data can be read and deleted. */
	LEAST_SPARE_PART = 8,
	/* How often one entry holds each of its pages: in the log, and in the WAL, the buffer for the disk, or the page file */
	COPIES_IN_COMMIT = 2,
	PART_FOR_TEMPORARY_FILES = 8,
	PART_FOR_PARKED = 8,
	MOST_FOR_PARKED = 64 * MEGABYTE,
	/* for those files, and for one entry, however large the workspace is */
	AMPLE = 256 * MEGABYTE,
};

static uint64_t smaller(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

/* 0 stands for no limit. */
static uint64_t within(uint64_t bytes, uint64_t limit)
{
	return limit != 0 ? smaller(bytes, limit) : bytes;
}

static uint64_t whole_megabytes(uint64_t bytes)
{
	return (bytes + MEGABYTE - 1) / MEGABYTE * MEGABYTE;
}

uint64_t workspace_for_pages(uint64_t workspace)
{
	return workspace != 0 ? workspace * PERCENT_FOR_PAGES / 100 : UINT64_MAX;
}

static uint64_t spare_of(uint64_t workspace, uint64_t taken)
{
	return workspace - smaller(taken, workspace - workspace / LEAST_SPARE_PART);
}

/* On tmpfs and in earlier releases, all data is in memory, also above the quota. */
static uint64_t taken_by_pages(struct dqlite_node *node, uint64_t workspace, uint64_t data)
{
	return member_memory_holds_data(&node->raft) ? data : smaller(data, workspace_for_pages(workspace));
}

static uint64_t workspace_in_transit(struct dqlite_node *node)
{
	uint64_t bytes = 0;
	queue *item;
	QUEUE_FOREACH(item, &node->conns)
	{
		const struct conn *c = QUEUE_DATA(item, struct conn, queue);
		bytes += client_buffers_size(c) + streamed_dump_memory(c);
	}
	return bytes;
}

/* On tmpfs, the part of a file that is "on the disk" is memory too. Returns the memory that the files take. */
static uint64_t limit_temporary_files(struct dqlite_node *node, uint64_t most, uint64_t spare)
{
	const uint64_t workspace = node->config.limits.workspace;
	const bool follows_memory = !node->raft.member_memory.is_on_disk && workspace != 0 && node->config.limits.statement_memory_per_byte != 0;
	struct temporary_room *room = temporary_room_of(&node->vfs);
	room->file_limit = follows_memory ? smaller(most, whole_megabytes(spare / 3 * 2)) : most;
	room->memory_limit = within(within(AMPLE, workspace / PART_FOR_TEMPORARY_FILES), most);
	room->disk_limit = within(node->config.disk_room.for_temporary_files, follows_memory ? room->file_limit : 0);
	return room->in_memory + (node->raft.member_memory.is_on_disk ? 0 : room->on_disk);
}

uint64_t workspace_spare(struct dqlite_node *node)
{
	const uint64_t workspace = node->config.limits.workspace;
	const uint64_t pages = taken_by_pages(node, workspace, page_counts_update(&node->vfs).data);
	return workspace != 0 ? spare_of(workspace, pages + workspace_in_transit(node)) : UINT64_MAX;
}

void workspace_divide(struct dqlite_node *node)
{
	struct config *config = &node->config;
	const struct node_limits *limits = &config->limits;
	const struct page_counts pages = page_counts_update(&node->vfs);
	const uint64_t most = limits->statement_memory + limits->statement_memory_per_byte * config->workspace.largest_database;
	const uint64_t lasting = taken_by_pages(node, limits->workspace, pages.data) + workspace_in_transit(node) + config->workspace.old_generations +
				 config->row_budget.used;
	config->row_budget.limit = within(MOST_FOR_PARKED, limits->workspace / PART_FOR_PARKED);
	const uint64_t taken = lasting + limit_temporary_files(node, most, spare_of(limits->workspace, lasting));

	uint64_t writes = most;
	uint64_t queries = most;
	uint64_t readers = most / 2;
	if (limits->workspace != 0 && limits->statement_memory_per_byte != 0) {
		/* The last third is for the headers that malloc adds to short rows, and for the WAL. */
		writes = smaller(most, whole_megabytes(spare_of(limits->workspace, taken) / 3 * 2));
		const uint64_t beside_writers = spare_of(limits->workspace, taken + pages.wal + COPIES_IN_COMMIT * pages.uncommitted);
		queries = smaller(most, whole_megabytes(beside_writers / 3 * 2));
		readers = smaller(readers, whole_megabytes(beside_writers / 6));
	}
	atomic_store(&config->memory_budget.limits[MEMORY_OF_WRITER], (int64_t)writes);
	atomic_store(&config->memory_budget.limits[MEMORY_OF_QUERY], (int64_t)queries);
	atomic_store(&config->memory_budget.limits[MEMORY_OF_READER], (int64_t)readers);

	/* Every member must apply the transaction. Its sorts, and the copy of VACUUM, are gone by then. */
	const uint64_t smallest = member_memory_smallest(&node->raft);
	uint64_t spare = spare_of(smallest, taken_by_pages(node, smallest, pages.data));
	if (limits->workspace != 0) {
		spare = smaller(spare, spare_of(limits->workspace, lasting));
	}
	const uint64_t by_memory = whole_megabytes(spare / COPIES_IN_COMMIT);
	config->workspace.transaction_limit = limits->transaction_size_is_default != 0 ? by_memory : 0;
	config->workspace.log_format = log_format_of(node);
	const bool has_parts = config->workspace.log_format >= LOG_WITH_PARTS && (smallest == 0 || !member_memory_holds_data(&node->raft));
	const uint64_t by_disk = disk_room_for_commit(&node->raft, pages.committed);
	const uint64_t entry = within(within(within(AMPLE, limits->log_size), by_memory), disk_room_for_entry(by_disk));
	config->workspace.largest_entry = has_parts ? whole_megabytes(entry) : 0;
	config->workspace.disk_limit = has_parts ? by_disk : whole_megabytes(by_disk / COPIES_IN_COMMIT);
}

uint64_t workspace_follow_log_format(struct dqlite_node *node)
{
	if (node->config.workspace.log_format != log_format_of(node)) {
		workspace_divide(node);
	}
	return node->config.workspace.log_format;
}
