/* What the tested files ask of a node */

#include "hooks/members/pulse.h"
#include "src/raft.h"

void pulse_after(size_t bytes)
{
	(void)bytes;
}

raft_index raft_last_applied(struct raft *raft)
{
	return raft->last_applied;
}
