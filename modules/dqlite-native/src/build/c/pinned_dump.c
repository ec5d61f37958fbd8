#include "pinned_dump.h"

#include <inttypes.h>
#include <string.h>

#include "../conn.h"
#include "../server.h"
#include "../utils.h"
#include "../vfs.h"
#include "file_state.h"
#include "page_counts.h"

/* A smaller database is always copied. */
enum { SMALLEST = 1 << 20 };

struct pinned_dump {
	sqlite3 *conn;
	struct vfsSnapshot pages;
	size_t offset;
	uint64_t first_log_size;
	bool is_in_the_way;
	uv_buf_t parts[]; /* held responses, this one before the pages, each page, and the rest */
};

static uint64_t log_size_of(sqlite3 *conn)
{
	return file_state_of(file_of(conn)).log_size;
}

bool pinned_dump_is_needed(struct gateway *g, const char *database)
{
	const uint64_t workspace = g->config->limits.workspace;
	if (workspace == 0) {
		return false;
	}
	const uint64_t size = page_counts_size_of(&node_of(g)->vfs, database);
	return size >= SMALLEST && page_counts_update(&node_of(g)->vfs).data + 2 * size > workspace;
}

void pinned_dump_begin(struct gateway *g, sqlite3 *conn, const struct vfsSnapshot *pages, size_t offset)
{
	/* On this thread, an allocation waits until it succeeds (shortage.h). */
	struct pinned_dump *dump = raft_malloc(sizeof *dump + (pages->page_count + 3) * sizeof(uv_buf_t));
	*dump = (struct pinned_dump){ .conn = conn, .pages = *pages, .offset = offset, .first_log_size = log_size_of(conn) };
	g->client.dump = dump;
}

size_t pinned_dump_size(const struct conn *c)
{
	const struct pinned_dump *dump = c->gateway.client.dump;
	return dump != NULL ? dump->pages.page_count * dump->pages.page_size : 0;
}

int pinned_dump_write(struct conn *c, void (*done)(struct transport *transport, int status))
{
	struct pinned_dump *dump = c->gateway.client.dump;
	char *response = buffer__cursor(&c->write, 0);
	unsigned count = 0;
	dump->parts[count++] = (uv_buf_t){ .base = c->held.bytes, .len = c->held.size };
	c->held.size = 0;
	dump->parts[count++] = (uv_buf_t){ .base = response, .len = dump->offset };
	for (size_t i = 0; i < dump->pages.page_count; i++) {
		dump->parts[count++] = (uv_buf_t){ .base = dump->pages.pages[i], .len = dump->pages.page_size };
	}
	dump->parts[count++] = (uv_buf_t){ .base = response + dump->offset, .len = buffer__offset(&c->write) - dump->offset };
	return transport__write_parts(&c->transport, dump->parts, count, done);
}

uint64_t pinned_dump_backlog(const struct conn *c)
{
	const struct pinned_dump *dump = c->gateway.client.dump;
	if (dump == NULL) {
		return 0;
	}
	const uint64_t size = log_size_of(dump->conn);
	return size > dump->first_log_size ? size - dump->first_log_size : 0;
}

void pinned_dump_give_way(struct registry *registry, const char *database)
{
	struct dqlite_node *node = CONTAINER_OF(registry, struct dqlite_node, registry);
	queue *item;
	QUEUE_FOREACH(item, &node->conns)
	{
		struct pinned_dump *dump = QUEUE_DATA(item, struct conn, queue)->gateway.client.dump;
		if (dump != NULL && strcmp(sqlite3_db_filename(dump->conn, "main"), database) == 0) {
			dump->is_in_the_way = true;
		}
	}
}

void pinned_dump_watch(struct conn *c)
{
	struct gateway *g = &c->gateway;
	if (c->closed || g->client.dump == NULL) {
		return;
	}
	const uint64_t backlog = pinned_dump_backlog(c);
	if (g->client.dump->is_in_the_way || g->raft->snapshot.late.data != NULL) {
		conn__stop(c);
	} else if (!workspace_has_spare(node_of(g), backlog / 2)) {
		/* The backlog itself is not spare, so it has taken two thirds of what was. */
		char client[CLIENT_NAME_SIZE * 2];
		client_describe(g, client, sizeof client);
		notices_add(&g->config->notices, NOTICE_WARNING,
			    "The backup of %s was ended, because it kept %" PRIu64 " MB of later changes in memory. Repeat it when less"
			    " is written or over a faster link, or give the node more memory.",
			    client, backlog >> 20);
		conn__stop(c);
	}
}

void pinned_dump_end(struct conn *c)
{
	struct pinned_dump *dump = c->gateway.client.dump;
	if (dump != NULL) {
		c->gateway.client.dump = NULL;
		VfsReleaseSnapshot(dump->conn, &dump->pages);
		sqlite3_close(dump->conn);
		raft_free(dump);
	}
}
