# A leader whose disk is slower than those of the other nodes can stop at any time.
#
# When most nodes have stored an entry, it is committed and applied, even if the leader has not written it yet. A leader that stopped
# then, or could not write the entry because its disk was full, removed it from its log. An assertion did not allow this for applied
# entries, and ended the process.
change 'src/raft/log.c', qr/S\(COMMITTED,\s*A\(COMMITTED\)\|A\(APPLIED\)\K/, '|A(TRUNCATED)';
change 'src/raft/log.c', qr/S\(APPLIED,\s*A\(REPLACED\)\|A\(SNAPSHOTTED\)\K/, '|A(TRUNCATED)';
1;
