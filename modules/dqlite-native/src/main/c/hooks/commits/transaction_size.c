#include "transaction_size.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>

#include "hooks/clients/responses.h"
#include "hooks/node/node_limits.h"
#include "log_format.h"
#include "src/config.h"
#include "src/gateway.h"
#include "src/leader.h"
#include "src/utils.h"

enum { MEGABYTE = 1 << 20 };

/* Without parts, a transaction is one entry of the log, and released builds can't store an entry of 2 GiB. */
static const uint64_t LARGEST = (uint64_t)2000 * MEGABYTE;

static uint64_t limit_of(const struct config *config)
{
	const uint64_t setting = config->limits.transaction_size;
	if (config->workspace.largest_entry != 0) {
		return setting == 0 || config->limits.transaction_size_is_default != 0 ? UINT64_MAX : setting;
	}
	const uint64_t by_memory = atomic_load(&config->workspace.transaction_limit);
	if (by_memory != 0 && by_memory < setting) {
		return by_memory;
	}
	return setting == 0 || setting > LARGEST ? LARGEST : setting;
}

static unsigned pages_in(uint64_t bytes, const struct vfsConfig *vfs)
{
	return bytes / vfs->page_size < INT_MAX ? (unsigned)(bytes / vfs->page_size) : INT_MAX;
}

unsigned transaction_size_in_pages(const struct vfsConfig *vfs)
{
	return pages_in(limit_of(CONTAINER_OF(vfs, struct config, vfs)), vfs);
}

unsigned transaction_size_in_memory(const struct vfsConfig *vfs)
{
	const uint64_t bytes = CONTAINER_OF(vfs, struct config, vfs)->workspace.largest_entry;
	return pages_in(bytes != 0 ? bytes : UINT64_MAX, vfs);
}

bool transaction_size_report(struct gateway *g, struct handle *req, int status)
{
	if (status != RAFT_ERROR || sqlite3_extended_errcode(g->leader->conn) != FAILURE_TRANSACTION_SIZE) {
		return false;
	}
	const uint64_t limit = limit_of(g->config);
	const bool in_megabytes = limit % MEGABYTE == 0;
	const bool follows_memory = limit != LARGEST && limit != g->config->limits.transaction_size;
	const bool awaits_parts = log_format_of(node_of(g)) < LOG_WITH_PARTS && (limit == LARGEST || g->config->limits.transaction_size_is_default != 0);
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "the transaction changes more than %" PRIu64 " %s of the database, %s. Change the rows in several"
		 " transactions%s. VACUUM changes the whole database, and CREATE INDEX the whole index."
		 " Most kinds of ALTER TABLE copy the whole table%s",
		 in_megabytes ? limit / MEGABYTE : limit, in_megabytes ? "MB" : "bytes",
		 limit == LARGEST ? "the most that transaction-size can allow" : "the limit transaction-size of the node",
		 limit == LARGEST ? "" : follows_memory ? ", or give all nodes more memory, which the limit follows" : ", or raise the limit",
		 awaits_parts ? ". This limit ends when all members run this release" : "");
	failure(req, FAILURE_TRANSACTION_SIZE, text);
	return true;
}
