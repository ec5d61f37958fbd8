# A snapshot from the leader is loaded as soon as no statement locks a database. If it can't be stored or loaded, Raft stops.
#
# SQLite only interrupts a statement between two instructions, so one may outlast the leadership of its node. The snapshot was then
# dropped after it had replaced the log. The node confirmed its repetition, applied nothing more, and told nobody.
needs 'rare-snapshots';
needs 'leases';
needs 'stuck-elections';
include 'src/raft.h', 'hooks/snapshots/late_snapshot.h';
change 'src/raft.h', qr/\t\tstruct snapshot_pace pace;\n\K/, "\t\tstruct late_snapshot late;\n";
change 'src/raft/raft.c', qr/\tr->snapshot\.pace = .*\n\K/, "\tr->snapshot.late = (struct late_snapshot){ 0 };\n";
change 'src/raft/raft.c', qr/(?=\tlogClose\(r->log\);\n\traft_configuration_close)/, "\traft_free(r->snapshot.late.data);\n";
change 'src/raft/snapshot.c', qr/r->fsm->restore\(r->fsm, &snapshot->bufs\[0\]\)/, 'late_snapshot_offer(r, snapshot)';
change 'src/raft/snapshot.c', qr/\tr->last_applied = snapshot->index;\n/, '';
change 'src/raft/replication.c', qr/(?=\ttracef\("Apply indexed )/, <<'C';
	rv = late_snapshot_load(r);
	if (rv != 0) {
		return rv == RAFT_BUSY ? 0 : rv;
	}

C
change 'src/raft/replication.c', qr/^discard:\n\K/m, "\tlate_snapshot_give_up(r, snapshot, status);\n\tshould_respond = false;\n";

# Meanwhile the node stores entries and votes, but does not lead.
change 'src/raft/tick.c', qr/server->role == RAFT_VOTER\K(?= && !lease_is_promised)/, ' && late_snapshot_load(r) == 0';
change 'src/raft/recv_timeout_now.c', qr/append_in_flight_count > 0\K/, ' || r->snapshot.late.data != NULL';

# All databases or none
change 'src/vfs.c', qr/(?=^int VfsRestore\()/m, "#include \"dqlite4j/hooks/vfs/database_locks_impl.h\"\n\n";
1;
