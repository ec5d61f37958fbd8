#ifndef DQLITE4J_STREAMED_DUMP_H
#define DQLITE4J_STREAMED_DUMP_H

/*
 * Sends a backup from a copy of its database's table, in pieces. It holds no lock, but keeps the pages that are changed meanwhile.
 * Only the thread of Raft calls these functions.
 */

#include <stdbool.h>
#include <stdint.h>

struct conn;
struct gateway;
struct handle;
struct transport;

/* Answers the request for a database that exists, with a gap for its pages. Returns whether it has. */
bool streamed_dump_begin(struct gateway *g, struct handle *req, const char *database);

/* The bytes of that gap, or 0 for another response */
uint64_t streamed_dump_size(const struct conn *c);

/* Writes the response with the pages in it. Returns a status of libuv. */
int streamed_dump_write(struct conn *c, void (*done)(struct transport *transport, int status));

/* The bytes of memory that only the backup keeps */
uint64_t streamed_dump_memory(const struct conn *c);

/* Closes the connection if the node needs the memory or the disk space that it keeps. */
void streamed_dump_watch(struct conn *c);

/* Releases the pages, if any. No write may still use them. */
void streamed_dump_end(struct conn *c);

#endif
