#include "node_shortage.h"

#include <errno.h>

#include "base/spare_descriptors.h"
#include "hooks/clients/responses.h"
#include "src/raft/configuration.h"
#include "src/server.h"

int shortage_run_loop(struct dqlite_node *node)
{
	SHORTAGE_POLICY(SHORTAGE_HOLDS_NODE);
	struct shortage_node self = { .address = node->config.address, .notices = &node->config.notices };
	shortage_add_node(&self);
	const int rv = uv_run(&node->loop, UV_RUN_DEFAULT);
	shortage_remove_node(&self);
	return rv;
}

bool shortage_keeps_from_leading(const struct raft *r)
{
	return (shortage_holds_log() || snapshot_retry_keeps_from_leading(r)) && configurationVoterCount(&r->configuration) > 1;
}

/*
 * libuv turns connections away with a spare descriptor of its own. If another thread has snatched that, it calls accept again
 * and again, and never gets to closing the connections that would end the shortage.
 */
void shortage_on_failed_accept(struct dqlite_node *node, int error)
{
	if ((error == EMFILE || error == ENFILE) && node->loop.emfile_fd == -1) {
		node->loop.emfile_fd = spare_descriptors_take(true);
		if (node->loop.emfile_fd != -1) {
			return;
		}
	}
	shortage_retries(error);
}

void shortage_report(struct handle *request)
{
	failure(request, SQLITE_FULL,
		"the request was not applied, because the node has run out of memory or file descriptors."
		" Repeat it later, and check the limits of the node's process");
}
