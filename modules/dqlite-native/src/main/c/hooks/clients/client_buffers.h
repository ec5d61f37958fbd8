#ifndef DQLITE4J_CLIENT_BUFFERS_H
#define DQLITE4J_CLIENT_BUFFERS_H

/* Keeps the buffers for large requests and responses within the workspace. */

#include <stdbool.h>
#include <stdint.h>

struct conn;
struct gateway;
struct handle;

/* The bytes of a connection's request and response, as far as they are large */
uint64_t client_buffers_size(const struct conn *c);

/* Frees the memory of a large request or response that has ended. */
void client_buffers_shrink(struct conn *c);

/*
 * How many bytes to read next of a request with so many. That is all of them if they fit into the workspace. Otherwise the request
 * is read in parts that replace each other, until `unread` of the client is 0, and is then refused.
 */
uint64_t client_buffers_next_part(struct conn *c, uint64_t size);

/* Answers a request that was too large. Returns false if the request is to be handled. */
bool client_buffers_refuse_request(struct gateway *g, struct handle *req);

#endif
