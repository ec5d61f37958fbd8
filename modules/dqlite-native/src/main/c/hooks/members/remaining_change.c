#include "remaining_change.h"

#include "src/raft/log.h"
#include "src/raft/membership.h"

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
