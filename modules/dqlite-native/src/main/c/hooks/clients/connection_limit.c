#include "connection_limit.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "responses.h"
#include "src/conn.h"
#include "src/server.h"

enum { FEWEST_SPARE_SOCKETS = 16, WARNING_MILLISECONDS = 60000 };

struct usage {
	uint64_t sockets;
	uint64_t open; /* those with a database */
	uint64_t readers;
	struct conn *longest_idle; /* of those without */
};

void dqlite_node_set_max_connections(dqlite_node *node, uint64_t most)
{
	node->config.connection_limit.most = most;
}

/* A handover, the check of a token and its withdrawal must work on a full node. NodeSession.java sends the name. */
static bool is_exempt(const struct gateway *g, const char *database)
{
	return !is_reader(g) && (strcmp(database, ".cluster") == 0 || strcmp(g->client.name, "dqlite node") == 0);
}

static uint64_t idle_since(const struct conn *c)
{
	const struct client *client = &c->gateway.client;
	return client->active_at > client->connected_at ? client->active_at : client->connected_at;
}

static struct usage usage_of(struct dqlite_node *node)
{
	struct usage usage = { 0 };
	queue *item;
	QUEUE_FOREACH(item, &node->conns)
	{
		struct conn *c = QUEUE_DATA(item, struct conn, queue);
		const struct gateway *g = &c->gateway;
		if (c->closed || (g->leader != NULL && is_exempt(g, g->leader->db->filename))) {
			continue;
		}
		usage.sockets++;
		if (g->leader != NULL) {
			usage.open++;
			usage.readers += is_reader(g);
		} else if (g->req == NULL && c->lease_wait.since == 0 &&
			   (usage.longest_idle == NULL || idle_since(c) < idle_since(usage.longest_idle))) {
			usage.longest_idle = c;
		}
	}
	return usage;
}

static uint64_t quarter_of(uint64_t most)
{
	return (most + 3) / 4;
}

static void warn(struct gateway *g, const char *reason)
{
	struct connection_limit *limit = &g->config->connection_limit;
	if (client_now(g) >= limit->next_warning_at) {
		char client[CLIENT_NAME_SIZE * 2];
		client_describe(g, client, sizeof client);
		notices_add(&g->config->notices, NOTICE_WARNING, "The node has refused %s, because of %s.", client, reason);
		limit->next_warning_at = client_now(g) + WARNING_MILLISECONDS;
	}
}

bool connection_limit_refuses(struct gateway *g, struct handle *req, const char *database)
{
	const uint64_t most = g->config->connection_limit.most;
	if (most == 0 || is_exempt(g, database)) {
		return false;
	}
	const struct usage usage = usage_of(node_of(g));
	const uint64_t quarter = quarter_of(most);
	if (is_reader(g) ? usage.readers < quarter && usage.open < most - quarter : usage.open < most) {
		return false;
	}
	char readers[CLIENT_NAME_SIZE] = "";
	if (is_reader(g)) {
		snprintf(readers, sizeof readers, " Readers get at most %" PRIu64 ", and none of the last %" PRIu64 ".", quarter, quarter);
	}
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text,
		 "too many connections: %" PRIu64 " are open, and max-connections is %" PRIu64 ".%s"
		 " Close unused ones, which 'dqlite connections' lists, make the pools smaller, or raise the node's max-connections",
		 usage.open, most, readers);
	warn(g, text);
	failure(req, FAILURE_TOO_MANY_CONNECTIONS, text);
	return true;
}

void connection_limit_make_room(dqlite_node *node)
{
	const uint64_t most = node->config.connection_limit.most;
	if (most == 0) {
		return;
	}
	const uint64_t spare = quarter_of(most) > FEWEST_SPARE_SOCKETS ? quarter_of(most) : FEWEST_SPARE_SOCKETS;
	const struct usage usage = usage_of(node);
	if (usage.sockets >= most + spare && usage.longest_idle != NULL) {
		conn__stop(usage.longest_idle);
	}
}
