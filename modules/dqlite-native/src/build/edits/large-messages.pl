# A follower that has fallen behind gets large entries, or a snapshot, once.
#
# Until a follower had confirmed an entry, the leader sent all that the follower lacked again with each heartbeat, however long
# sending took. It also loaded and sent a snapshot again after 30 seconds, and with each heartbeat if no entry followed the snapshot,
# because it took the rejected heartbeat for a rejection of the snapshot.
needs 'pulses';
include 'src/raft/progress.h', 'hooks/members/large_messages.h';
change 'src/raft/progress.h', qr/(?=\traft_flags features; )/, "\tstruct large_probe large_probe;\n";
change 'src/raft/progress.c', qr/\tp->features = 0;\n\K/, "\tp->large_probe = (struct large_probe){ 0 };\n";
change 'src/raft/progress.c', qr/(?=\tp->state = PROGRESS__PROBE;\n\}\n\nvoid progressToPipeline)/, "\tp->large_probe.first_index = 0;\n";
change 'src/raft/progress.c', qr/\tp->state = PROGRESS__PIPELINE;\n\K/, "\tlarge_message_skip_probe(r, i);\n";
change 'src/raft/progress.c', qr/case PROGRESS__SNAPSHOT:\n\K/, "\t\t\tlarge_message_extend_snapshot(r, i);\n";
change 'src/raft/replication.c', qr/&args->entries, &args->n_entries\);\n\tif \(rv != 0\) \{\n\t\tgoto err;\n\t\}\n\K/, <<'C';
	if (large_message_must_wait(r, i, args) ||
	    (progressState(r, i) == PROGRESS__SNAPSHOT && prev_index == r->leader_state.progress[i].snapshot_index)) {
		logRelease(r->log, next_index, args->entries, args->n_entries);
		progressUpdateLastSend(r, i);
		return pulse_send(r, server);
	}
C
1;
