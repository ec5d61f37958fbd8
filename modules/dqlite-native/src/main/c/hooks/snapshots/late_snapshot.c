#include "late_snapshot.h"

#include <inttypes.h>
#include <stdio.h>

#include "snapshot_store.h"
#include "src/raft.h"
#include "src/raft/convert.h"

static void explain(struct raft *r, uint64_t index, const char *step)
{
	snprintf(r->errmsg, sizeof r->errmsg, "the leader's snapshot up to entry %" PRIu64 " could not be %s", index, step);
}

int late_snapshot_offer(struct raft *r, const struct raft_snapshot *snapshot)
{
	struct late_snapshot *late = &r->snapshot.late;
	snapshot_store_free(late->data);
	*late = (struct late_snapshot){ .index = snapshot->index };
	const int rv = r->fsm->restore(r->fsm, &snapshot->bufs[0]);
	if (rv == RAFT_BUSY) {
		*late = (struct late_snapshot){ snapshot->bufs[0].base, snapshot->bufs[0].len, snapshot->index };
		return 0;
	}
	if (rv == 0) {
		r->last_applied = snapshot->index;
	}
	return rv;
}

int late_snapshot_load(struct raft *r)
{
	struct late_snapshot *late = &r->snapshot.late;
	if (late->data == NULL) {
		return 0;
	}
	const int rv = r->fsm->restore(r->fsm, &(struct raft_buffer){ .base = late->data, .len = late->size });
	if (rv == 0) {
		r->last_applied = late->index;
		*late = (struct late_snapshot){ .index = late->index };
	} else if (rv != RAFT_BUSY) {
		explain(r, late->index, "loaded");
	}
	return rv;
}

void late_snapshot_give_up(struct raft *r, const struct raft_snapshot *snapshot, int write_status)
{
	if (r->state != RAFT_UNAVAILABLE) {
		explain(r, snapshot->index, write_status != 0 ? "written" : "loaded");
		convertToUnavailable(r);
	}
}
