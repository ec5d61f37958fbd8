#include "remaining_change.h"

#include "../raft/convert.h"
#include "../raft/log.h"
#include "../raft/membership.h"

int remaining_change_restore(struct raft *r, raft_index first_replaced)
{
	for (raft_index index = first_replaced - 1; index > r->configuration_committed_index; index--) {
		const struct raft_entry *entry = logGet(r->log, index);
		if (entry == NULL) {
			break;
		}
		if (entry->type == RAFT_CHANGE) {
			return membershipUncommittedChange(r, index, entry);
		}
	}
	return membershipRollback(r);
}

void remaining_change_after_failed_write(struct raft *r, raft_index first_unwritten)
{
	if (r->state == RAFT_UNAVAILABLE || r->configuration_uncommitted_index < first_unwritten) {
		return;
	}
	/* A leader and a candidate have arrays with a place for each member. */
	if (r->state != RAFT_FOLLOWER) {
		convertToFollower(r);
	}
	if (remaining_change_restore(r, first_unwritten) != 0) {
		convertToUnavailable(r);
	}
}
