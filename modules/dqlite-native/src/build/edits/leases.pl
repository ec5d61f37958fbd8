# A leader only runs a statement if no other can have been elected before it arrived.
#
# A leader that was cut off or paused answered from its own data for up to two election timeouts, while the next one committed.
needs 'pulses';
needs 'large-messages';
needs 'watched-clients';
include 'src/raft.h', 'hooks/members/lease.h';
change 'src/raft.h', qr/\tstruct pulse pulse;\n\K/, "\tstruct lease lease;\n";
change 'src/raft/raft.c', qr/\tr->pulse = .*\n\K/, "\tr->lease = (struct lease){ 0 };\n";

# The leader
change 'src/raft/progress.h', qr/\tstruct large_probe large_probe;\n\K/, "\tstruct lease_grant grant;\n";
change 'src/raft/progress.c', qr/\tp->features = 0;\n\K/, "\tp->grant = (struct lease_grant){ 0 };\n";
change 'src/raft/convert.c', qr/(?=\tconvertSetState\(r, RAFT_LEADER\);)/, "\tlease_on_elected(r);\n";
change 'src/raft/membership.c', qr/(?=\tmessage\.type = RAFT_IO_TIMEOUT_NOW;)/, "\tlease_on_transfer(r);\n";
change 'src/raft/tick.c', qr/\treplicationHeartbeat\(r\);\n\K/, "\tlease_renew(r);\n";
change 'src/raft/replication.c', qr/result->rejected == PULSE_INDEX/, 'lease_on_answer(r, i, result)';

# A follower
change 'src/raft/start.c', qr/\tpulse_start\(r\);\n\K/, "\tlease_on_start(r);\n";
change 'src/raft/recv_append_entries.c', qr/\tr->election_timer_start = .*\n\K/, "\tlease_on_append(r, args, result);\n";
change 'src/raft/recv_request_vote.c', qr/if \(\Khas_leader(?= && )/, '(has_leader || lease_is_promised(r))';
change 'src/raft/tick.c', qr/server->role == RAFT_VOTER\K(?=\) \{\n\t\tif \(replicationInstall)/, ' && !lease_is_promised(r)';

# Statements
include "src/$_.h", 'hooks/members/lease_wait.h' for qw(server conn);
change 'src/server.h', qr/\tstruct node_watch watch;\n\K/, "\tstruct uv_timer_s lease_timer;\n";
change 'src/server.c', qr/\tnode_watch_start\(d\);\n\K/, "\tlease_wait_start(d);\n";
change 'src/server.c', qr/\tnode_watch_close\(s\);\n\K/, "\tlease_wait_close(s);\n";
change 'src/server.c', qr/leadership lost", r->id, r->address\);\n\K/, "\t\tlease_wait_wake(d);\n";
change 'src/conn.h', qr/(?=\tbool closed;)/, "\tstruct lease_wait lease_wait;\n";
change 'src/conn.c', qr/\tc->closed = false;\n\K/, "\tc->lease_wait.since = 0;\n";
change 'src/conn.c', qr/(?=static void read_request_cb\()/, "static void run_request(struct conn *c);\n";
change 'src/conn.c', qr/&c->handle\.cursor;\n\K\tint rv;\n(?=\n\tif \(status != 0\))/, '';
change 'src/conn.c', qr/\t\K(?=rv = gateway__handle\()/, "lease_wait_admit(c, run_request);\n}\n\nstatic void run_request(struct conn *c)\n{\n\tint ";
1;
