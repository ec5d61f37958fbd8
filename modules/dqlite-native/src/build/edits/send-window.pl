# A slow or dead follower costs the leader a bounded amount of memory.
#
# The leader queued every entry for a follower until the link ended, and these messages kept what the log had long dropped.
needs 'large-messages';
needs 'log-size';
include 'src/raft/progress.h', 'hooks/members/send_window.h';
change 'src/raft/progress.h', qr/(?=\traft_flags features; )/, "\tstruct send_window window;\n";
change 'src/raft/progress.c', qr/\tp->features = 0;\n\K/, "\tp->window = (struct send_window){ 0 };\n";

my $acquire = 'int logAcquireAtMost(struct raft_log *l, raft_index index, unsigned most, struct raft_entry *entries[], unsigned *n)';
change 'src/raft/log.h', qr/^int logAcquire\([^;]*;\n\K/m, "$acquire;\n";
change 'src/raft/log.c', qr/^int logAcquire\([^{]*\K/m, "{\n\treturn logAcquireAtMost(l, index, ~0u, entries, n);\n}\n\n$acquire\n";
change 'src/raft/log.c', qr/i == l->size\K(?=\) \{\n\t\t\*n = 0;)/, ' || most == 0';
change 'src/raft/log.c', qr/(?=\tdqlite_assert\(\*n > 0\);)/, "\t*n = *n < most ? *n : most;\n";
change 'src/raft/replication.c', qr/\t\/\* TODO: implement a limit to the total size[^;]*;\n/, <<'C';
	unsigned count;
	if (!send_window_take(r, i, prev_index, prev_term, &count)) {
		return 0;
	}
	rv = logAcquireAtMost(r->log, next_index, count, &args->entries, &args->n_entries);
C
change 'src/raft/replication.c', qr/log_size_trailing\(.*\K(?=\);)/, ')';
change 'src/raft/replication.c', qr/(?=log_size_trailing\()/, 'send_window_trailing(r, snapshot->index, ';

change 'src/raft/replication.c', qr/if \(progressGetRecentRecv\(r, i\)\K/, ' && send_window_admits_snapshot(r, i)';
change 'src/raft/replication.c', qr/if \(!progress_state_is_snapshot\K(?=\))/, ' || !send_window_has_link(r, i)';
1;
