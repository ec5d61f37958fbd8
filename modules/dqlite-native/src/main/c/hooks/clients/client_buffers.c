#include "client_buffers.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "responses.h"
#include "src/conn.h"
#include "src/server.h"

enum {
	LARGE = 1 << 20,
	SKIPPED_AT_ONCE = 64 << 10,
	/* SQLite copies a value into its row. */
	COPIES_OF_REQUEST = 2,
};

static uint64_t size_if_large(const struct buffer *buffer)
{
	/* A statement's thread may be adding rows. */
	const size_t size = __atomic_load_n(&buffer->offset, __ATOMIC_RELAXED);
	return size >= LARGE ? size : 0;
}

uint64_t client_buffers_size(const struct conn *c)
{
	return size_if_large(&c->read) + size_if_large(&c->write);
}

static void shrink(struct buffer *buffer, uint64_t kept)
{
	void *data = (uint64_t)buffer->n_pages * buffer->page_size > kept ? malloc(buffer->page_size) : NULL;
	if (data != NULL) {
		free(buffer->data);
		*buffer = (struct buffer){ .data = data, .page_size = buffer->page_size, .n_pages = 1 };
	}
}

void client_buffers_shrink(struct conn *c)
{
	/* For example, 120 KB of a workspace of 120 MB */
	const uint64_t kept = c->config->limits.workspace / 1024;
	if (kept != 0) {
		shrink(&c->read, kept);
		shrink(&c->write, kept);
	}
}

uint64_t client_buffers_next_part(struct conn *c, uint64_t size)
{
	struct client *client = &c->gateway.client;
	if (client->skipped.unread == 0) {
		client->skipped.size = 0;
		if (size < LARGE || c->config->limits.transaction_size_is_default == 0 ||
		    COPIES_OF_REQUEST * size <= workspace_spare(node_of(&c->gateway))) {
			return size;
		}
		client->skipped.size = size;
		client->skipped.unread = size;
	}
	const uint64_t part = client->skipped.unread < SKIPPED_AT_ONCE ? client->skipped.unread : SKIPPED_AT_ONCE;
	client->skipped.unread -= part;
	return part;
}

bool client_buffers_refuse_request(struct gateway *g, struct handle *req)
{
	if (g->client.skipped.size == 0) {
		return false;
	}
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "the statement was not run, because it has %" PRIu64 " MB with its values, and the node has too little memory left."
		 " Send less at a time, or give the node more memory (its setting memory)",
		 g->client.skipped.size >> 20);
	if (g->client.in_transaction) {
		/* A commit that was sent ahead must not run without it. */
		g->client.aborted_by = FAILURE_STATEMENT_MEMORY;
	}
	failure(req, FAILURE_STATEMENT_MEMORY, text);
	return true;
}
