#include "snapshot_pace.h"

#include "../raft.h"

bool snapshot_pace_is_due(const struct snapshot_pace *pace)
{
	return pace->applied >= pace->size / 8;
}

void snapshot_pace_restart(struct snapshot_pace *pace, const struct raft_snapshot *snapshot)
{
	*pace = (struct snapshot_pace){ 0 };
	for (unsigned i = 0; i < snapshot->n_bufs; i++) {
		pace->size += snapshot->bufs[i].len;
	}
}
