# A member that stays a little behind gets its vote if the majority does not grow by that.
#
# Raft waits until it needs less than an election timeout to catch up, so that it can't hold up commits. Under steady writes, a third
# member with a slow disk never got there, and the cluster could not survive a failure.
needs 'kept-segments';
include 'src/raft/membership.c', 'hooks/members/catch_up.h';
change 'src/raft/membership.c', qr/is_fast_enough = round_duration < r->election_timeout\K/, ' || catch_up_keeps_majority(r)';
