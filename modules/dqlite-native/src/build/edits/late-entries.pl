# A leader applies delayed entries as soon as possible.
#
# An entry is delayed while a transaction locks its database, for example that of a slow query from the last time the node was the
# leader. A follower retries with each heartbeat. A leader only retried with the next entry, but there was none, because all
# requests waited for the delayed one: the node remained the leader, and no database could be read or written.
change 'src/raft/tick.c', qr/static int tickLeader\(.*?\n\K(?=\treturn 0;\n\}\n)/s, "\treplicationApply(r);\n";
1;
