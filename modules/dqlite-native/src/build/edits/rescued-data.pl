# A node that has stopped after a fault can write its data from memory into a directory that has lost it.
#
# Otherwise the stop would destroy the last copy of a single node's data.
needs 'disk-errors';
include 'src/config.h', 'hooks/node/data_rescue.h';
change 'src/config.h', qr/\tstruct node_fault fault;\n\K/, "\tstruct data_rescue *rescue;\n";
change 'src/server.c', qr/(?=\traft_close\(&d->raft, raftCloseCb\);)/, "\tdata_rescue_prepare(d);\n";
change 'src/server.c', qr/(?=\traft_free\(d->listener\);\n\trv = sem_destroy)/, "\tdata_rescue_close(d);\n";
1;
