# A sole voter starts a new term, with an entry of that term, like every other leader. Only a founder that has never had a peer
# stays in the first term.
#
# Without this edit, a sole voter led in the term that it found, and so could write an index twice in one term: after a crash in which
# an entry had reached a standby but not its own disk, or when the last other voter had given up its vote. Logs that differed then
# passed for equal.
change 'src/raft/convert.c', qr/(?=\t\ttracef\("self elect and convert to leader"\);)/, <<'C';
		if (r->current_term != 1 || r->configuration_committed_index != 1 || r->configuration_uncommitted_index != 0) {
			r->candidate_state.in_pre_vote = false;
			rv = electionStart(r);
			if (rv != 0) {
				convertToFollower(r);
				return rv;
			}
		}
C
change 'src/raft/convert.c', qr/\}\K else if \(n_voters > 1\)/, "\n\tif (rv == 0 && (n_voters > 1 || r->current_term > 1))";
1;
