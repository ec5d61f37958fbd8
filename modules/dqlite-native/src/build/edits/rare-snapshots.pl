# A node only takes the next snapshot when the log has grown by an eighth of the last one, and not always after 512 entries.
#
# A snapshot writes all databases, so its cost grows with them.
needs 'node-limits';
include 'src/raft.h', 'hooks/snapshots/snapshot_pace.h';
change 'src/raft.h', qr/uint64_t reserved\[7\];\n\K(?=\t\} snapshot;)/, "\t\tstruct snapshot_pace pace;\n";
change 'src/raft/raft.c', qr/r->snapshot\.put\.data = NULL;\n\K/, "\tr->snapshot.pace = (struct snapshot_pace){ 0 };\n";
change 'src/raft/replication.c', qr/r->last_applied = index;\n\K(?=\n\treq = \(struct raft_apply)/, "\tr->snapshot.pace.applied += buf->len;\n";
change 'src/raft/replication.c', qr/\t\/\* If we didn't reach the threshold yet.*?\treturn true;/s, "\treturn snapshot_pace_is_due(r);";
change 'src/raft/replication.c', qr/snapshot->index = r->last_applied;\n\K/, "\tsnapshot_pace_begin(&r->snapshot.pace);\n";
change 'src/raft/snapshot.c', qr/r->last_stored = snapshot->index;\n\K/, "\tr->snapshot.pace = (struct snapshot_pace){ .size = snapshot->bufs[0].len };\n";
change 'src/raft/replication.c', qr/logSnapshot\(r->log, snapshot->index, trailingSize\(r, snapshot\)\);\n\K/, "\tsnapshot_pace_restart(&r->snapshot.pace, snapshot);\n";
1;
