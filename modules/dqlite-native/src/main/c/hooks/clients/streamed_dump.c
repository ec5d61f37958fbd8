#include "streamed_dump.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/shortage.h"
#include "hooks/snapshots/background_stream.h"
#include "hooks/vfs/database_pages.h"
#include "hooks/vfs/page_counts.h"
#include "responses.h"
#include "src/conn.h"
#include "src/protocol.h"
#include "src/raft/log.h"
#include "src/server.h"
#include "storage/page_image.h"

/* A response counts its words in 32 bits. */
#define LARGEST ((UINT64_C(32) << 30) - SLOT_SIZE)

struct streamed_dump {
	struct background_stream *stream;
	const struct page_table *table;
	size_t gap; /* where the pages belong in the response */
	raft_index last_entry;
	uint64_t memory;
	transport_write_cb done;
};

/* Only adding much at once can fail (shortage.h). */
static void add_file(struct buffer *response, const char *name, uint64_t size)
{
	char *cursor = buffer__advance(response, text__sizeof(&name) + sizeof size);
	text__encode(&name, &cursor);
	uint64__encode(&size, &cursor);
}

static const char *obstacle(struct gateway *g, const char *database)
{
	if (g->config->has_partial_snapshot) {
		return "the node has loaded only a part of a snapshot. Take the backup from the leader";
	}
	return page_counts_size_of(&node_of(g)->vfs, database) > LARGEST ? "a backup holds less than 32 GiB. Use an archive" : NULL;
}

bool streamed_dump_begin(struct gateway *g, struct handle *req, const char *database)
{
	if (obstacle(g, database) != NULL) {
		failure(req, SQLITE_IOERR, obstacle(g, database));
		return true;
	}
	sqlite3_vfs *vfs = &node_of(g)->vfs;
	struct page_image *image = page_image_create(database_pages_file(vfs));
	struct streamed_dump *dump = g->client.dump = awaited_calloc(sizeof *dump);
	dump->table = page_image_add(image, database, database_pages_copy(vfs, database));
	dump->last_entry = g->raft->last_applied;
	dump->stream = background_stream_open(image, false);

	const uint64_t files = 2;
	char *cursor = buffer__advance(req->buffer, sizeof files);
	uint64__encode(&files, &cursor);
	add_file(req->buffer, database, background_stream_left(dump->stream));
	dump->gap = buffer__offset(req->buffer);
	char wal[1024];
	snprintf(wal, sizeof wal, "%.1000s-wal", database);
	add_file(req->buffer, wal, 0);
	req->cb(req, 0, DQLITE_RESPONSE_FILES, 0);
	return true;
}

uint64_t streamed_dump_size(const struct conn *c)
{
	return c->gateway.client.dump != NULL ? background_stream_left(c->gateway.client.dump->stream) : 0;
}

static void after_write(struct transport *transport, int status);

static void after_fetch(void *data, int error, uv_buf_t piece)
{
	struct conn *c = data;
	if (c->closed || error != 0 || transport__write(&c->transport, &piece, after_write) != 0) {
		conn__stop(c);
	}
}

static void after_write(struct transport *transport, int status)
{
	struct conn *c = transport->data;
	struct streamed_dump *dump = c->gateway.client.dump;
	bool goes_on = status == 0 && !c->closed;
	if (goes_on && background_stream_left(dump->stream) > 0) {
		goes_on = background_stream_fetch(dump->stream, c->gateway.raft->io, after_fetch, c);
	} else if (goes_on) {
		uv_buf_t rest = { .base = buffer__cursor(&c->write, dump->gap), .len = buffer__offset(&c->write) - dump->gap };
		goes_on = transport__write(transport, &rest, dump->done) == 0;
	}
	if (!goes_on) {
		conn__stop(c);
	}
}

int streamed_dump_write(struct conn *c, void (*done)(struct transport *transport, int status))
{
	struct streamed_dump *dump = c->gateway.client.dump;
	dump->done = done;
	return held_responses_write(c, (uv_buf_t){ .base = buffer__cursor(&c->write, 0), .len = dump->gap }, after_write);
}

uint64_t streamed_dump_memory(const struct conn *c)
{
	return c->gateway.client.dump != NULL ? c->gateway.client.dump->memory : 0;
}

void streamed_dump_watch(struct conn *c)
{
	struct gateway *g = &c->gateway;
	struct streamed_dump *dump = g->client.dump;
	if (c->closed || dump == NULL) {
		return;
	}
	dump->memory = page_table_own_memory(dump->table);
	/* What it keeps is not spare itself, so it has then taken two thirds of what was. */
	const bool lacks_memory = dump->memory / 2 > workspace_spare(node_of(g));
	/* Until a snapshot has later entries, the node needs the same slots itself. */
	const bool keeps_slots = dump->memory > 0 && logSnapshotIndex(g->raft->log) > dump->last_entry;
	if (lacks_memory || (keeps_slots && g->config->disk_room.is_short)) {
		char client[CLIENT_NAME_SIZE * 2];
		client_describe(g, client, sizeof client);
		notices_add(&g->config->notices, NOTICE_WARNING,
			    "The backup of %s was ended, because it kept pages that have changed since. Repeat it when less is written"
			    " or over a faster link, or give the node more %s.",
			    client, lacks_memory ? "memory" : "disk space");
		conn__stop(c);
	}
}

void streamed_dump_end(struct conn *c)
{
	struct streamed_dump *dump = c->gateway.client.dump;
	if (dump != NULL) {
		c->gateway.client.dump = NULL;
		background_stream_close(dump->stream);
		free(dump);
	}
}
