#include "transaction_size.h"

#include <inttypes.h>
#include <stdio.h>

#include "../config.h"
#include "../gateway.h"
#include "../leader.h"
#include "../utils.h"
#include "node_limits.h"
#include "responses.h"

enum { MEGABYTE = 1 << 20 };

/* A transaction is one entry of the log, and released builds can't store an entry of 2 GiB. */
static const uint64_t LARGEST = (uint64_t)2000 * MEGABYTE;

static uint64_t limit_of(const struct config *config)
{
	const uint64_t setting = config->limits.transaction_size;
	const uint64_t by_memory = atomic_load(&config->workspace.transaction_limit);
	if (by_memory != 0 && by_memory < setting) {
		return by_memory;
	}
	return setting == 0 || setting > LARGEST ? LARGEST : setting;
}

unsigned transaction_size_in_pages(const struct vfsConfig *vfs)
{
	return (unsigned)(limit_of(CONTAINER_OF(vfs, struct config, vfs)) / vfs->page_size);
}

bool transaction_size_report(struct gateway *g, struct handle *req, int status)
{
	if (status != RAFT_ERROR || sqlite3_extended_errcode(g->leader->conn) != FAILURE_TRANSACTION_SIZE) {
		return false;
	}
	const uint64_t limit = limit_of(g->config);
	const bool in_megabytes = limit % MEGABYTE == 0;
	const bool follows_memory = limit != LARGEST && limit != g->config->limits.transaction_size;
	char text[400];
	snprintf(text, sizeof text,
		 "the transaction changes more than %" PRIu64 " %s of the database, %s. Change the rows in several"
		 " transactions%s. VACUUM changes the whole database, and CREATE INDEX the whole index."
		 " Most kinds of ALTER TABLE copy the whole table",
		 in_megabytes ? limit / MEGABYTE : limit, in_megabytes ? "MB" : "bytes",
		 limit == LARGEST ? "the most that transaction-size can allow" : "the limit transaction-size of the node",
		 limit == LARGEST ? "" : follows_memory ? ", or give all nodes more memory, which the limit follows" : ", or raise the limit");
	failure(req, FAILURE_TRANSACTION_SIZE, text);
	return true;
}
