#ifndef DQLITE4J_PINNED_DUMP_H
#define DQLITE4J_PINNED_DUMP_H

/*
 * Sends a backup straight from the pages of its database, if a copy would take more than half of the spare memory.
 *
 * A read lock pins the pages until the client has them all. Commits go on meanwhile, but stay in the WAL. So a client that reads too
 * slowly loses its connection. Only the thread of Raft calls these functions.
 */

#include <sqlite3.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct conn;
struct gateway;
struct registry;
struct transport;
struct vfsSnapshot;

bool pinned_dump_is_needed(struct gateway *g, const char *database);

/* Takes over the pages and the connection that locks them. They belong at this offset of the response. */
void pinned_dump_begin(struct gateway *g, sqlite3 *conn, const struct vfsSnapshot *pages, size_t offset);

/* The bytes that the pages add to the response, or 0 if none are pinned */
size_t pinned_dump_size(const struct conn *c);

/* Writes the response with the pages in it. Returns a status of libuv. */
int pinned_dump_write(struct conn *c, void (*done)(struct transport *transport, int status));

/* The bytes by which the WAL has grown since the pages were pinned, or 0 */
uint64_t pinned_dump_backlog(const struct conn *c);

/* Reports that a committed copy waits to replace this database. Raft may call this. */
void pinned_dump_give_way(struct registry *registry, const char *database);

/* Closes the connection if its pages keep too many commits in memory, or hold up a copy or the leader's snapshot. */
void pinned_dump_watch(struct conn *c);

/* Releases the pages, if any. No write may still use them. */
void pinned_dump_end(struct conn *c);

#endif
