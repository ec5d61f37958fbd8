# A follower neither confirms nor follows entries that a later leader has replaced.
#
# Before, it could confirm a snapshot that it had not stored, confirm its whole log by refusing an old message, and go back to too old a
# membership.

# It took an entry of a later term for the last one of a snapshot, kept its own log, and confirmed the snapshot.
change 'src/raft/replication.c', qr/local_term \K>=(?= args->last_term)/, '==';

# It refused a message of an old term by returning its index. For the start of the log that is 0, which confirms the whole log.
change 'src/raft/recv_append_entries.c', qr/(?=\t\tgoto reply;)/, "\t\tresult->rejected = result->rejected != 0 ? result->rejected : 1;\n";

# When a change of the membership was replaced, it went back to the last change that it had applied, and forgot those in between.
include 'src/raft/replication.c', 'hooks/members/remaining_change.h';
change 'src/raft/replication.c', qr/rv = \KmembershipRollback\(r\)/, 'remaining_change_restore(r, entry_index)';
1;
