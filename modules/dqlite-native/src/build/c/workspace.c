#include "workspace.h"

#include "../conn.h"
#include "../server.h"
#include "client_buffers.h"
#include "page_counts.h"
#include "streamed_dump.h"

enum {
	MEGABYTE = 1 << 20,
	PERCENT_FOR_PAGES = 40,
	/* This part counts as spare whatever is taken, so that the data can be read and deleted. */
	LEAST_SPARE_PART = 8,
	/* How often a commit holds each of its pages: in the entry, and in the WAL or the buffer for the disk */
	COPIES_IN_COMMIT = 2,
};

static uint64_t smaller(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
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

static uint64_t in_temporary_tables(struct dqlite_node *node)
{
	uint64_t bytes = 0;
	queue *item;
	QUEUE_FOREACH(item, &node->conns)
	{
		const struct gateway *g = &QUEUE_DATA(item, struct conn, queue)->gateway;
		/* Less is the ordinary cache of a connection, which has its own share of the budget. */
		bytes += g->leader != NULL && g->client.temporary_bytes >= MEGABYTE ? g->client.temporary_bytes : 0;
	}
	return bytes;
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
	const uint64_t taken = taken_by_pages(node, limits->workspace, pages.data) + workspace_in_transit(node) + in_temporary_tables(node);

	const uint64_t most = limits->statement_memory + limits->statement_memory_per_byte * config->workspace.largest_database;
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

	/* Every member must apply the transaction. */
	const uint64_t smallest = member_memory_smallest(&node->raft);
	uint64_t spare = spare_of(smallest, taken_by_pages(node, smallest, pages.data));
	if (limits->workspace != 0) {
		spare = smaller(spare, spare_of(limits->workspace, taken));
	}
	atomic_store(&config->workspace.transaction_limit,
		     limits->transaction_size_is_default != 0 ? whole_megabytes(spare / COPIES_IN_COMMIT) : 0);
}
