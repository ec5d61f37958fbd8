# Members that are short of CPU time wait longer for each other.
#
# The timeouts assumed that a process gets a core when it needs one. With a share of a core, a burst of clients caused an election,
# and the reconnecting clients the next one.
needs 'leases';
needs 'early-elections';
needs 'kept-segments';
include 'src/raft.h', 'hooks/members/patience.h';
change 'src/raft.h', qr/\tstruct lease lease;\n\K/, "\tstruct patience patience;\n";
change 'src/raft/raft.c', qr/\tr->lease = .*\n\K/, "\tr->patience = (struct patience){ 0 };\n";
change 'src/raft/tick.c', qr/(?=\trv = tick\(r\);)/, "\tpatience_on_tick(r);\n";
change 'src/raft/tick.c', qr/now - r->election_timer_start >= r->election_timeout\K/, ' + patience_extra(r)';
change 'src/raft/election.c', qr/>=\n\t +state->randomized_election_timeout\K/, ' + patience_extra(r)';
change 'src/raft/recv_append_entries.c', qr/\tlease_on_append\(r, args, result\);\n\K/, "\tpatience_on_append(r, args, result);\n";
change 'src/raft/replication.c', qr/\tcatch_up_on_answer\(r, i, result\);\n\K/, "\tpatience_on_answer(r, i, result);\n";
1;
