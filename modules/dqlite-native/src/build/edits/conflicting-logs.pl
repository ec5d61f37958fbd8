# A follower removes the entries that conflict with the leader's snapshot before it stores that snapshot.
#
# It deleted its log afterwards. If it was killed in between, it found an entry of another term at the snapshot's last index, and an
# assertion ended each start.
needs 'log-progress';
include 'src/raft/uv_snapshot.c', 'hooks/log/conflicting_log.h';
change 'src/raft/uv_snapshot.c', qr/(?=\tsprintf\(metadata, UV__SNAPSHOT_META_TEMPLATE, put->)/, <<'C';
	if (put->trailing == 0 && conflicting_log_remove(uv, put->snapshot->index, put->errmsg) != 0) {
		put->status = RAFT_IOERR;
		return;
	}

C
1;
