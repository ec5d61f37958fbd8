# A follower that has fewer entries than it once confirmed gets them again, and the leader warns.
#
# This happens when a machine returns to an earlier state of its disk. The leader took its rejections for late ones and ignored them,
# so until the next write the follower stayed behind, and the leadership could not be transferred to it.
needs 'node-limits';
include 'src/raft/progress.c', 'hooks/members/older_follower.h';
change 'src/raft/progress.c', qr/(?=\tif \(p->state == PROGRESS__PIPELINE\) \{\n\t\t\/\* The rejection must be stale if)/, <<'C';
	if (last_index < p->match_index) {
		older_follower_warn(r, i, last_index);
		p->match_index = 0;
		progressToProbe(r, i);
		p->next_index = last_index + 1;
		return true;
	}

C
1;
