#include "unstarted_node.h"

#include "src/server.h"

static void close_files(struct raft *raft)
{
	raft_uv_close(raft->io);
}

void unstarted_node_close(struct dqlite_node *node)
{
	if (node->raft_io.impl == NULL || node->raft.close_cb != NULL) {
		return;
	}
	raft_close(&node->raft, close_files);
	if (node->listener != NULL) {
		uv_close((uv_handle_t *)node->listener, NULL);
	}
	uv_run(&node->loop, UV_RUN_DEFAULT);
}
