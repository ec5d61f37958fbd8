# A majority that can talk elects a leader.
#
# Before, three faults could leave it without one: a refused pre-vote hid the higher term, a member that had missed its promotion did not
# vote, and a node that was elected during its own handover stopped.

# The answer to a trial round hid the higher term for which it was refused. A node that had the longest log never learnt that term.
change 'src/raft/recv_request_vote.c', qr/if \(args->pre_vote\K(?=\) \{\n\t\tresult->term = args->term;)/, ' && args->term > r->current_term';

# A member that had missed its own promotion refused its vote, although the others needed it (section 4.1 of the Raft thesis). As it
# never became a candidate, it also never gave up on its leader.
change 'src/raft/election.c', qr/local_server == NULL\K \|\| local_server->role != RAFT_VOTER/, '';
change 'src/raft/recv_request_vote.c', qr/\(r->state == RAFT_FOLLOWER &&\K/, ' !electionTimerExpired(r) &&';

# A node that was elected while it still waited for the end of its own handover could not append an entry, and stopped for good.
change 'src/raft/convert.c', qr/(?=\t\/\* Allocate the votes array\. \*\/)/, <<'C';
	if (r->transfer != NULL) {
		membershipLeadershipTransferClose(r);
	}

C
1;
