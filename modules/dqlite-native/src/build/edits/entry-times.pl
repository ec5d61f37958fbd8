# An entry has the leader's time, so that an archive can be restored to a moment.
#
# No release reads the field tx_id. shared_commit.c and database_copy.c put the time into their own entries.
include 'src/leader.c', 'hooks/commits/entry_time.h';
change 'src/leader.c', qr/\.tx_id = \K0(?=,)/, 'entry_time_now()';
1;
