# The newest snapshot is the one with the highest index, whatever its term.
#
# A recovery appends an entry of term 1, also after later terms. The engine took a snapshot that ended with this entry for the oldest
# one. It deleted it together with the log that it was to replace, or loaded an older one, and the node did not start again. A snapshot
# has only committed entries, so in every other log both orders are the same.
change 'src/raft/uv_snapshot.c', qr/^static int uvSnapshotCompare\(.*?\n\n\K.*?(?=\tif \(s1->index != s2->index\))/ms, '';
1;
