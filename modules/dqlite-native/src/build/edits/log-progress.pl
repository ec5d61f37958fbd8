# The node records how far its log has come, and which batches it wrote together.
#
# An open segment does not say where it begins, and nothing said where the log ends. So a lost file or a bad batch looked like
# a shorter log, and the entries behind a gap were applied at the wrong place.
include 'src/raft/uv.h', 'hooks/log/log_progress.h';
change 'src/raft/uv.h', qr/^\tbool auto_recovery;[^\n]*\n\K/m, "\tstruct log_progress progress;\n";
change 'src/raft/uv.c', qr/uv->append_next_index = \*start_index \+ \*n_entries;\n\K/, <<'C';

	rv = log_progress_open(uv);
	if (rv != 0) {
		if (*snapshot != NULL) {
			snapshotDestroy(*snapshot);
		}
		entryBatchesDestroy(*entries, *n_entries);
		return rv;
	}
C
for my $function ('uvSetTerm', 'uvSetVote') {
	change 'src/raft/uv.c', qr/^static int $function\(.*?\K(?=^\treturn 0;)/ms, "\tlog_progress_voted(uv);\n";
}
change 'src/raft/uv.c', qr/\tio->impl = NULL;\n\K/, "\tlog_progress_close(uv);\n";
change 'src/raft/uv_append.c', qr/\ts->last_index = s->pending_last_index;\n\K/, "\tlog_progress_written(uv, s->counter, s->first_index, s->last_index);\n";
change 'src/raft/uv_finalize.c', qr/(?=\tsegment->status = 0;\n)/, "\tif (segment->used > 0) {\n\t\tlog_progress_closed(uv, segment->last_index);\n\t}\n";

# A follower removes entries that the leader does not have, or replaces its log with the leader's snapshot. The newest segment
# is removed first, so that a crash leaves no gap.
change 'src/raft/uv_truncate.c', qr/\tdqlite_assert\(i < n_segments\);\n\K/, "\tlog_progress_ends_at(uv, truncate->index - 1);\n";
change 'src/raft/uv_truncate.c', qr/for \(\Kj = i; j < n_segments; j\+\+/, 'j = n_segments; j-- > i;';
change 'src/raft/uv_snapshot.c', qr/(?=\trv = uvRemoveOldSegmentsAndSnapshots\()/, "\tif (put->trailing == 0) {\n\t\tlog_progress_ends_at(uv, put->snapshot->index);\n\t}\n";

change 'src/raft/uv.h', qr/^struct uvSegmentBuffer\s*\{\n\K/m, "\tbool has_batch; /* Whether the next write already has a batch */\n";
change 'src/raft/uv_segment.c', qr/\tb->block_size = block_size;\n\K/, "\tb->has_batch = false;\n";
change 'src/raft/uv_segment.c', qr/\tuvEncodeBatchHeader\(entries, n_entries, cursor\);\n\K/, "\tlog_progress_mark_batch(header, b->has_batch);\n\tb->has_batch = true;\n";
change 'src/raft/uv_segment.c', qr/(?=\tout->base = b->arena\.base;\n)/, "\tb->has_batch = false;\n";
1;
