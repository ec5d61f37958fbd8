#ifndef DQLITE4J_NODE_LIMITS_H
#define DQLITE4J_NODE_LIMITS_H

/* The limits with which a node protects itself from its clients. */

#include <stdint.h>

#include "include/dqlite.h"

/* Sizes are in bytes and times in milliseconds. 0 lifts a limit, and all are 0 until they are set. */
struct node_limits {
	uint64_t workspace; /* see workspace.h */
	uint64_t container_memory; /* of the whole process; see container_room.h */
	uint64_t statement_memory;
	uint64_t statement_memory_per_byte; /* what statement_memory grows by for each byte of the database; 0 if it was set */
	uint64_t transaction_size;
	uint64_t transaction_size_is_default; /* whether a small workspace lowers it, and parts lift it */
	uint64_t log_size;
	uint64_t disk_reserve;
	uint64_t idle_transaction_timeout;
	uint64_t reader_backlog;
	uint64_t reader_backlog_is_default; /* whether the room on the disk raises it */
	uint64_t keepalive;
	uint64_t lost_writer_timeout;
	uint64_t processors; /* that slow queries share; 0 counts as 1 */
	uint64_t shared_commit; /* whether transactions share entries of the log */
	uint64_t founding_log_format; /* see log_format.h */
};

/*
 * The codes of failures that only this build reports. Their lowest byte is a code of SQLite, by which a client that does
 * not know them acts correctly.
 */
enum {
	/* The statement was not applied, its transaction is rolled back, and the connection runs no more SQL. */
	FAILURE_IDLE_TRANSACTION = 9 | 101 << 8,
	FAILURE_OLD_READER = 9 | 102 << 8,
	FAILURE_ENDED_BY_OPERATOR = 9 | 103 << 8,
	FAILURE_CANCELLED = 9 | 104 << 8,
	FAILURE_LOST_WRITER = 9 | 110 << 8,
	FAILURE_LARGE_COMMIT = 9 | 111 << 8,

	/* The statement was not applied, and its transaction may be rolled back. */
	FAILURE_STATEMENT_MEMORY = 13 | 101 << 8,
	FAILURE_TRANSACTION_SIZE = 13 | 102 << 8,
	FAILURE_RETURNED_TEXT = 13 | 103 << 8,
	FAILURE_DATA_QUOTA = 13 | 110 << 8,
	FAILURE_DAMAGED_PAGE = 11 | 101 << 8,

	/* The statement was not executed. */
	FAILURE_LOST_RESERVATION = 6 | 101 << 8,
	FAILURE_ROW_BUSY = 5 | 101 << 8,

	/* The same, and its transaction is rolled back. Only a client that has asked for row locks gets these. */
	FAILURE_ROW_TIMEOUT = 6 | 103 << 8,
	FAILURE_DEADLOCK = 6 | 104 << 8,
	FAILURE_OWN_LOCK = 6 | 105 << 8,

	/* A write outside a transaction has kept others waiting, and was undone (detaching.h). */
	FAILURE_LONG_WRITE = 6 | 107 << 8,
};

/* Sets a limit by the name of its setting, before the node starts. Returns DQLITE_MISUSE for an unknown name. */
DQLITE_API int dqlite_node_set_limit(dqlite_node *node, const char *name, uint64_t value);

#endif
