# A leader whose process has ended is replaced after half a timeout, and an election rarely needs a second timeout.
#
# Followers waited for their timeouts although the leader's connections were closed. The first to give up was refused by the
# others, and only asked again after another timeout, even if it alone had the log to win.
needs 'leases';
include 'src/raft.h', 'hooks/members/early_election.h';
change 'src/raft.h', qr/\tstruct lease lease;\n\K/, "\tstruct early_election early_election;\n";
change 'src/raft/raft.c', qr/\tr->lease = .*\n\K/, "\tr->early_election = (struct early_election){ 0 };\n";

# A closed connection
change 'src/raft/uv_recv.c', qr/^abort:\n\K/m, "\tearly_election_on_closed(s->uv->io->data, s->id);\n";
change 'src/raft/recv.c', qr/\tr->follower_state\.current_leader\.id = id;\n\K/, "\tr->early_election.closed_in_term = 0;\n";
change 'src/raft/recv_request_vote.c', qr/current_leader\.id != 0\K/, ' && !early_election_leader_is_gone(r)';
change 'src/raft/tick.c', qr/electionTimerExpired\(r\)(?= && )/, '(electionTimerExpired(r) || early_election_is_due(r))';

# The trial round
change 'src/raft/convert.c', qr/\tconvertSetState\(r, RAFT_CANDIDATE\);\n\K/, "\tearly_election_on_candidate(r);\n";
change 'src/raft/tick.c', qr/if \(electionTimerExpired\(r\)\K(?=\) \{)/, ' || early_election_is_due(r)';
change 'src/raft/recv_request_vote.c', qr/\trv = electionVote\(.*\n\K/, "\tearly_election_on_vote(r, args, result->vote_granted);\n";
change 'src/raft/election.c', qr/\t\/\* Reset election timer\. \*\/\n\K/, "\tr->early_election.stands_back = false;\n";
change 'src/raft/recv_request_vote_result.c', qr/\tif \(result->vote_granted\K(?=\) \{\n\t\tif \(electionTally)/, ' && !r->early_election.stands_back';
1;
