# A leader changes the membership only after it has committed an entry of its own term. Until then it answers that it is busy.
#
# An earlier leader may have begun another change that this one has never seen. The majorities of the two changes need not have a
# common voter, so there were two leaders, and confirmed commits were lost. Each leader appends an entry when it is elected.
needs 'sole-voters';
change 'src/raft/membership.c', qr/(?=\tif \(r->configuration_uncommitted_index != 0\) \{)/, <<'C';
	if (r->commit_index == 0 || logTermOf(r->log, r->commit_index) != r->current_term) {
		rv = RAFT_CANTCHANGE;
		goto err;
	}

C
1;
