#ifndef DQLITE4J_CLIENT_H
#define DQLITE4J_CLIENT_H

/* What a node knows about a connection, and how it ends one. Only the thread of Raft calls these functions. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "client_clock.h"
#include "client_machine.h"
#include "commit_outcome.h"
#include "hooks/commits/data_quota.h"
#include "hooks/commits/write_pause.h"
#include "hooks/statements/schema_mark.h"
#include "hooks/statements/statement_run.h"
#include "reader.h"

struct conn;
struct dqlite_node;
struct exec;
struct gateway;
struct handle;
struct large_commit;
struct leader;
struct streamed_dump;
struct vfsMainFile;

enum { CLIENT_ADDRESS_SIZE = 64, CLIENT_NAME_SIZE = 128, CLIENT_STATEMENT_SIZE = 256, CLIENT_TEXT_SIZE = 768 };

/* Times are those of the loop, in milliseconds. */
struct client {
	uint64_t id;
	char name[CLIENT_NAME_SIZE];
	char reader[CLIENT_NAME_SIZE]; /* empty unless it has a reader's token */
	char address[CLIENT_ADDRESS_SIZE];
	struct client_machine machine;
	bool is_introduced;
	uint64_t session; /* the random number in its receipts, or 0 */
	struct outcome_barrier barrier;
	bool may_idle;
	uint64_t lock_wait; /* the longest that it wants to wait for the write lock, or UINT64_MAX if it has not said */
	struct told_by_client told;
	uint64_t connected_at;
	struct vfsMainFile *file; /* while it has a database */
	struct streamed_dump *dump; /* while it is sent one, or NULL */
	struct large_commit *large_commit; /* while its parts are sent, or NULL */

	char statement[CLIENT_STATEMENT_SIZE]; /* the beginning of the current or last one */
	struct statement_run run;
	struct schema_mark mark;
	struct write_pause write_pause;
	int64_t temporary_megabytes; /* the limit that its temporary tables have been given, or 0 */
	uint64_t active_at; /* when a statement began, or a response was sent or taken */
	uint64_t waiting_since_ns; /* for the write lock, or 0 */

	bool in_transaction; /* after the last statement */
	int last_failure;    /* the code of the last response, or 0 */
	int aborted_by;      /* the failure that has rolled back its transaction, until it asks for a rollback itself */
	enum write_purpose purpose;
	bool has_locks;
	uint64_t locked_at;
	struct {
		bool is_known;
		uint64_t at_start;   /* the changes of its database when its read began */
		uint64_t at_warning; /* or 0 */
	} backlog;

	struct {
		uint64_t size; /* of the current request if it is too large, or 0 */
		uint64_t unread;
	} skipped;

	struct {
		int code; /* 0 unless the node has ended the connection */
		uint64_t at;
		char text[CLIENT_TEXT_SIZE];
	} end;
};

struct dqlite_node *node_of(const struct gateway *g);
uint64_t client_now(const struct gateway *g);

void client_connected(struct conn *c);
void client_opened(struct gateway *g);
void client_responds(struct gateway *g, int failure);

/* Returns false if the statement must fail with RAFT_CANCELED. */
bool client_statement_begins(struct exec *exec);
void client_statement_ended(struct leader *leader);

/* How long a statement may wait for the write lock: the time that its client has named, or else the node's */
uint64_t client_lock_wait(const struct leader *leader);

/* Writes "connection 7 (name, from address)". */
void client_describe(const struct gateway *g, char *text, size_t size);

/* Writes the statement without its values. */
void client_statement(const struct gateway *g, char text[CLIENT_STATEMENT_SIZE]);

/* Whether it waits for the write lock. */
bool client_is_waiting(const struct gateway *g);

/* Whether it holds, reserves or awaits the write lock of its database, or is parked. */
bool client_claims_write_lock(const struct gateway *g);

/* For a client that claims the write lock: whether a writer waits for the lock, or has wanted it since that time. */
bool client_blocks_writers(const struct gateway *g, uint64_t since);

/* Whether it waits until the client reads. */
bool client_is_sending(const struct gateway *g);

/* Whether the node can do nothing for it before the client does. */
bool client_is_idle(const struct gateway *g);

/*
 * Interrupts its statement and rolls back its transaction. The socket stays open, so that the client learns the reason: a
 * request that is not applied fails with the code, and so do all later ones. This must not be called from Raft.
 */
__attribute__((format(printf, 3, 4))) void client_end(struct gateway *g, int code, const char *format, ...);

/*
 * Returns a code of Raft if what a statement has committed must not be replicated. One that fails only keeps the rows of OR FAIL.
 * SQLite may meet an interrupt, a lack of memory or a bad temporary file after its commit, and resetting one with RETURNING commits it.
 */
int client_refuses_commit(const struct exec *exec);

/* Answers a new request of an ended connection. Returns false if the request is to be handled. */
bool client_refuses(struct gateway *g, struct handle *req);

/* Whether a failed statement is to be reported by client_reports_failure. */
bool client_knows_failure(const struct gateway *g, int status);

/* Logs that its statement has taken too much room. `why` continues "because". */
void client_warn_of_stop(struct gateway *g, const char *why);

/* Answers a statement that has failed because of a limit, its mark or the end of its connection, or returns false. */
bool client_reports_failure(struct gateway *g, struct handle *req, int status);

#endif
