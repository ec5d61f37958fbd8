# A follower catches up over any link that carries more than the writes.
#
# The leader cut its log without regard to a snapshot on its way, so on a slow link the follower always needed the next one.
needs 'log-size';
needs 'pulses';
change 'src/raft/replication.c', qr/logSnapshot\(r->log, snapshot->index, \Klog_size_trailing\(r, snapshot->index, trailingSize\(r, snapshot\)\)/,
	'log_size_with_needed(r, snapshot->index, log_size_trailing(r, snapshot->index, trailingSize(r, snapshot)))';
1;
