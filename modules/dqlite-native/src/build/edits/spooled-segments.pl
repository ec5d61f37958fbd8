# The archive gets each segment before the node's own snapshot deletes it.
#
# A snapshot closes the open segment, and deletes it at once if it exceeds half of log-size. That was too quick for the archive,
# which got a gap. A snapshot from the leader (no trailing entries) hands over nothing: the log that it replaces may be uncommitted.
needs 'log-size';
include 'src/raft/uv_snapshot.c', 'hooks/log/segment_spool.h';
change 'src/raft/uv_snapshot.c', qr/(?=\t\trv = log_size_delete_files\()/, <<'C';
		if (trailing > 0) {
			segment_spool_link(uv, segments, n_segments, last_index);
		}
C
1;
