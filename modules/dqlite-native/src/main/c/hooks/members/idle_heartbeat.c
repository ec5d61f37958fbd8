#include "idle_heartbeat.h"

#include "peer_link.h"
#include "src/raft/progress.h"

bool idle_heartbeat_is_due(struct raft *r, unsigned i)
{
	struct raft_progress *progress = &r->leader_state.progress[i];
	const bool gets_pulses = r->configuration.servers[i].role == RAFT_VOTER && peer_link_to_member(r, i) != NULL;
	if (!gets_pulses || progress->match_index != raft_last_index(r)) {
		progress->announced_commit = 0;
		return true;
	}
	if (progress->announced_commit != r->commit_index) {
		progress->announced_commit = r->commit_index;
		return true;
	}
	return r->io->time(r->io) - progress->last_send >= r->election_timeout;
}
