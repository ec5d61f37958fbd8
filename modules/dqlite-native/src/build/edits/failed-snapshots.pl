# A node takes a snapshot again that it could not write, or can't read for a follower. hooks/snapshots/snapshot_retry.h has the rule.
#
# Before, it tried to write one after each commit, told nobody, and kept its whole log in memory. It read a damaged one again and
# again, so that a new member stayed empty, and crashed if it found none.
needs 'disk-errors';
needs 'streamed-snapshots';
include 'src/raft.h', 'hooks/snapshots/snapshot_retry.h';
change 'src/raft.h', qr/\t\tstruct snapshot_pace pace;\n\K/, "\t\tstruct snapshot_retry retry;\n";
change 'src/raft/raft.c', qr/\tr->snapshot\.pace = .*\n\K/, "\tr->snapshot.retry = (struct snapshot_retry){ 0 };\n";
reveal 'src/raft/replication.c', $_ for qw(shouldTakeSnapshot takeSnapshot);

my $file = 'src/raft/uv_snapshot.c';
change $file, qr/\tnode_fault_stops_raft\(uv\);\n\K/, "\tsnapshot_retry_after_put(uv, put->status, put->errmsg);\n";
change $file, qr/^struct uvSnapshotGet\n\{\n\K/m, "\traft_index expected_index;\n";
change $file, qr/\tget->req = req;\n\K/, "\tget->expected_index = snapshot_retry_expected_index(uv);\n\tget->errmsg[0] = '\\0';\n";
change $file, qr/\K\tif \(snapshots != NULL\)(?= \{\n\t\tstruct uvSnapshotInfo \*newest)/, <<'C' =~ s/\n$//r;
	if (snapshots == NULL || snapshots[n_snapshots - 1].index < get->expected_index) {
		ErrMsgPrintf(get->errmsg, "the file is missing");
		get->status = RAFT_NOTFOUND;
		RaftHeapFree(snapshots);
	} else
C
change $file, qr/(?=\tuv->offered_snapshot = get->stream;)/, "\tsnapshot_retry_after_get(uv, req_status, get->errmsg);\n";

# The log stops growing.
change 'src/raft/client.c', qr/shortage_holds_log\(\)\K/, ' || snapshot_retry_holds_log(r)';
change 'src/gateway.c', qr/(?=\tif \(raft_rc == RAFT_SHORTAGE\))/, "\tif (raft_rc == RAFT_SHORTAGE && snapshot_retry_report(g->raft, req)) {\n\t\treturn;\n\t}\n";
change 'src/raft/recv_append_entries.c', 'replicationInstallSnapshotBusy(r)', '(replicationInstallSnapshotBusy(r) || snapshot_retry_holds_log(r))';
1;
