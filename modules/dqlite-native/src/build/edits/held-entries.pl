# The leader's snapshot may replace a committed entry that the follower has not been able to apply yet.
#
# A follower holds entries back while it waits for its own snapshot, or for their old pages. With a slow disk, it may meanwhile fall
# so far behind that it gets the leader's snapshot. An assertion then ended the process.
change 'src/raft/log.c', qr/A\(COMMITTED\)\|A\(APPLIED\)\|A\(TRUNCATED\)\K/, '|A(REPLACED)';
1;
