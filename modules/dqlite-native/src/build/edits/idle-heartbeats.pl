# An idle leader sends each voter one message for each tick. hooks/members/idle_heartbeat.h has the rule.
#
# It sent a heartbeat and a pulse, and the follower answered both.
needs 'leases';
include 'src/raft/progress.c', 'hooks/members/idle_heartbeat.h';
change 'src/raft/progress.h', qr/\tstruct lease_grant grant;\n\K/, "\traft_index announced_commit;\n";
change 'src/raft/progress.c', qr/\tp->features = 0;\n\K/, "\tp->announced_commit = 0;\n";
change 'src/raft/progress.c', qr/!progressIsUpToDate\(r, i\) \|\| \Kneeds_heartbeat/, '(needs_heartbeat && idle_heartbeat_is_due(r, i))';
1;
