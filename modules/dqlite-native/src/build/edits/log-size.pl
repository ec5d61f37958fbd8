# The entries that a node keeps after a snapshot are limited in bytes, in memory and on disk.
#
# Before, only their number was limited, so the last 512 to 1,024 transactions stayed however large they were.
needs 'rare-snapshots';
include 'src/raft/replication.c', 'hooks/log/log_size.h';
change 'src/raft/replication.c', qr/logSnapshot\(r->log, snapshot->index, \KtrailingSize\(r, snapshot\)/, 'log_size_trailing(r, snapshot->index, trailingSize(r, snapshot))';
include 'src/raft/uv_snapshot.c', 'hooks/log/log_size.h';
change 'src/raft/uv_snapshot.c', qr/uvSegmentKeepTrailing/, 'log_size_delete_files';
1;
