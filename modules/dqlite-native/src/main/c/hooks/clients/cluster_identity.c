#include "cluster_identity.h"

#include <inttypes.h>

#include "hooks/statements/statement_text.h"
#include "src/gateway.h"
#include "src/lib/assert.h"
#include "src/protocol.h"
#include "src/response.h"
#include "src/server.h"

enum { ADDRESS_SIZE = 300 };

void dqlite_node_set_cluster(dqlite_node *node, uint64_t value, uint64_t recovered_from)
{
	/* Readers take the value first. */
	node->config.cluster.recovered_from = recovered_from;
	node->config.cluster.value = value;
}

void cluster_identity_respond(const struct cluster_identity *own, struct handle *req, const struct response_server *leader)
{
	const uint64_t stored = own->value;
	const uint64_t value = stored == CLUSTER_JOINING ? CLUSTER_NONE : stored;
	const uint64_t recovered_from = own->recovered_from;
	char *cursor = buffer__advance(req->buffer, response_server__sizeof(leader) + 2 * sizeof value);
	dqlite_assert(cursor != NULL);
	response_server__encode(leader, &cursor);
	uint64__encode(&value, &cursor);
	uint64__encode(&recovered_from, &cursor);
	req->cb(req, 0, DQLITE_RESPONSE_SERVER, 0);
}

bool cluster_identity_admits(struct config *config, const char *address, struct cursor *cursor)
{
	const uint64_t own = config->cluster.value;
	uint64_t other;
	if (uint64__decode(cursor, &other) != 0 || other == CLUSTER_NONE || own == CLUSTER_NONE || other == own) {
		return true;
	}
	if (own != CLUSTER_JOINING && other != CLUSTER_JOINING && other != config->cluster.refused) {
		char sender[ADDRESS_SIZE];
		text_as_line(sender, sizeof sender, address);
		config->cluster.refused = other;
		notices_add(&config->notices, NOTICE_WARNING,
			    "The node at %s of the cluster %016" PRIx64 " takes this node for a member, and is refused: this node"
			    " belongs to the cluster %016" PRIx64 ". Stop the nodes of the cluster that you don't want.",
			    sender, other, own);
	}
	return false;
}
