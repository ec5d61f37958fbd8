#include "older_follower.h"

#include <inttypes.h>

#include "src/raft/progress.h"
#include "src/server.h"

void older_follower_warn(struct raft *r, unsigned i, raft_index last_index)
{
	struct dqlite_node *node = r->data;
	/* A follower reports an empty log while it stores a snapshot. */
	if (last_index == 0 || node == NULL) {
		return;
	}
	notices_add(&node->config.notices, NOTICE_WARNING,
		    "The dqlite node at %s has lost entries that it had confirmed: its log ends at entry %" PRIu64 " instead of %" PRIu64
		    ". It gets them again. Its data directory was replaced by an older copy, or its disk ignores syncs. It may have"
		    " forgotten a vote too, and commits can be lost if this happens while the leader fails. Never put back a copy of"
		    " a member's directory: let the member join again with an empty one.",
		    r->configuration.servers[i].address, (uint64_t)last_index, (uint64_t)progressMatchIndex(r, i));
}
