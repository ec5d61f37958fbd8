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
	const struct config *config = CONTAINER_OF(vfs, struct config, vfs);
	const uint64_t by_disk = config->workspace.disk_limit;
	const uint64_t limit = limit_of(config);
	return pages_in(by_disk != 0 && by_disk < limit ? by_disk : limit, vfs);
}

unsigned transaction_size_in_memory(const struct vfsConfig *vfs)
{
	const uint64_t bytes = CONTAINER_OF(vfs, struct config, vfs)->workspace.largest_entry;
	return pages_in(bytes != 0 ? bytes : UINT64_MAX, vfs);
}

static void report_disk(struct handle *req, uint64_t limit, bool has_others)
{
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "the transaction%s more than %" PRIu64 " MB of the database, which is what the disk space of the smallest node has room"
		 " for. Change or delete the rows in several transactions, or give all nodes more disk space. DROP TABLE needs"
		 " little room, and VACUUM that of the whole database",
		 has_others ? " and those beside it change" : " changes", limit / MEGABYTE);
	failure(req, FAILURE_TRANSACTION_SIZE, text);
}

bool transaction_size_report(struct gateway *g, struct handle *req, int status)
{
	if (status != RAFT_TOOBIG && (status != RAFT_ERROR || sqlite3_extended_errcode(g->leader->conn) != FAILURE_TRANSACTION_SIZE)) {
		return false;
	}
	const uint64_t limit = limit_of(g->config);
	const uint64_t by_disk = g->config->workspace.disk_limit;
	if (status == RAFT_TOOBIG || (by_disk != 0 && by_disk < limit)) {
		report_disk(req, by_disk, status == RAFT_TOOBIG);
		return true;
	}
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
