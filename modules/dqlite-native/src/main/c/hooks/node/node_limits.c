#include "node_limits.h"

#include <string.h>

#include "src/server.h"

int dqlite_node_set_limit(dqlite_node *node, const char *name, uint64_t value)
{
	struct node_limits *limits = &node->config.limits;
	const struct {
		const char *name;
		uint64_t *value;
	} known[] = {
		{ "workspace", &limits->workspace },
		{ "container-memory", &limits->container_memory },
		{ "statement-memory", &limits->statement_memory },
		{ "statement-memory-per-byte", &limits->statement_memory_per_byte },
		{ "transaction-size", &limits->transaction_size },
		{ "transaction-size-is-default", &limits->transaction_size_is_default },
		{ "log-size", &limits->log_size },
		{ "disk-reserve", &limits->disk_reserve },
		{ "idle-transaction-timeout", &limits->idle_transaction_timeout },
		{ "reader-backlog", &limits->reader_backlog },
		{ "reader-backlog-is-default", &limits->reader_backlog_is_default },
		{ "keepalive", &limits->keepalive },
		{ "lost-writer-timeout", &limits->lost_writer_timeout },
		{ "shared-commit", &limits->shared_commit },
		{ "founding-log-format", &limits->founding_log_format },
		{ "processors", &limits->processors },
	};
	for (size_t i = 0; i < sizeof known / sizeof *known; i++) {
		if (strcmp(name, known[i].name) == 0) {
			*known[i].value = value;
			return 0;
		}
	}
	return DQLITE_MISUSE;
}
