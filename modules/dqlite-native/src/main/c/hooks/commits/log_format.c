#include "log_format.h"

#include <inttypes.h>
#include <stdio.h>

#include "hooks/clients/responses.h"
#include "hooks/vfs/database_pages.h"
#include "src/gateway.h"
#include "src/server.h"

uint64_t log_format_of(struct dqlite_node *node)
{
	const uint32_t version = database_pages_user_version(&node->vfs, ".cluster");
	if (version < node->config.limits.founding_log_format) {
		return node->config.limits.founding_log_format;
	}
	node->config.limits.founding_log_format = 0;
	return version != 0 ? version : FIRST_LOG_FORMAT;
}

bool log_format_refuses_member(struct gateway *g, struct handle *req, const char *address)
{
	const uint64_t needed = log_format_of(node_of(g));
	uint64_t known;
	if (uint64__decode(&req->cursor, &known) != 0) {
		known = FIRST_LOG_FORMAT;
	}
	if (known >= needed) {
		return false;
	}
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "the node at %.200s can't be added by this release, which knows only the log format %" PRIu64 ". The cluster has switched to"
		 " format %" PRIu64 ", because all its members knew that. Use the release of the other members",
		 address, known, needed);
	failure(req, SQLITE_ERROR, text);
	return true;
}
