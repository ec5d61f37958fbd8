# A follower can receive entries that it has already deleted from its log, because a snapshot contains them.
#
# A leader sends them if it has kept its whole log and does not know how far the follower is, for example after the follower was
# disconnected and leadership has changed several times. The follower took them for new ones and appended them to its log. An
# assertion then ended the process.
change 'src/raft/replication.c', qr/\} else if \(local_term == 0\K(?=\) \{)/, ' && entry_index > r->log->offset';
1;
