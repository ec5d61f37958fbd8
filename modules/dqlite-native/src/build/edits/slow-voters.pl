# A member that stays a little behind gets its vote if the majority does not grow by that.
#
# Raft waits until it needs less than an election timeout to catch up, so that it can't hold up commits. Under steady writes, a third
# member with a slow disk never got there, and the cluster could not survive a failure.
needs 'kept-segments';
include 'src/raft/membership.c', 'hooks/members/catch_up.h';
change 'src/raft/membership.c', qr/is_fast_enough = round_duration < r->election_timeout\K/, ' || catch_up_keeps_majority(r)';

# A promotion ends after 50 seconds. The next one asked for all that was written meanwhile.
include 'src/raft/client.c', 'hooks/members/catch_up.h';
change 'src/raft/client.c', qr/r->leader_state\.round_index = \Klast_index/, 'catch_up_goal(r, server_index)';
change 'src/raft/membership.c', qr/if \(is_up_to_date \|\| is_fast_enough\) \{\n\K/, "\t\tr->leader_state.progress[server_index].catch_up.goal = 0;\n";
1;
