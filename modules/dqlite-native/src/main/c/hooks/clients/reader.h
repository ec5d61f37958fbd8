#ifndef DQLITE4J_READER_H
#define DQLITE4J_READER_H

/* A connection with a reader's token. It may only do what the lists in reader.c allow. */

#include <stdbool.h>

struct exec;
struct gateway;
struct handle;

/* The engine's function. An edit makes it visible. */
int vfsAuthorizer(void *unused, int action, const char *name, const char *value, const char *schema, const char *trigger);

/* Makes a new connection a reader's for good. */
void reader_restrict(struct gateway *g, const char *name);

/* The same for a connection that the JVM relays. It sends this request before the client's first byte. */
int handle_reader(struct gateway *g, struct handle *req);

bool is_reader(const struct gateway *g);

/* Lists the connection by the reader's name, followed by the one that the client has chosen. */
void reader_introduced(struct gateway *g, const char *name);

void reader_opened(struct gateway *g);

/* Answers a request that is not allowed. Returns false if the request is to be handled. */
bool reader_refuses_request(struct gateway *g, struct handle *req);

/* Whether a compiled statement must fail with RAFT_UNAUTHORIZED, before it asks for the write lock. */
bool reader_refuses_statement(const struct exec *exec);

/* Whether a statement has failed because it is not allowed */
bool reader_was_refused(const struct gateway *g, int status);

void reader_report(struct gateway *g, struct handle *req);

#endif
