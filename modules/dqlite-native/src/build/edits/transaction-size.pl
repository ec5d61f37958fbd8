# A transaction fails as soon as it has changed more pages than the setting transaction-size allows.
#
# SQLite keeps 2 MB of changed pages and then writes them to the write-ahead log, so the log sees a transaction grow. It treats our
# code like that of a full disk, and passes it on to the statement.
needs 'watched-clients';
include 'src/vfs.c', 'hooks/node/node_limits.h';
include 'src/vfs.c', 'hooks/commits/transaction_size.h';
change 'src/vfs.c', qr/Underlying database file\. \*\/\n\K/, "\tstruct vfs *vfs;\n";
change 'src/vfs.c', qr/&vfsWalFileMethods,\n\t\t\t\},\n\K/, "\t\t\t.vfs = v,\n";
change 'src/vfs.c', qr/(?=\tif \(tx_index > f->database->wal\.n_tx\) \{)/, "\tif (tx_index > transaction_size_in_pages(f->vfs->config)) {\n\t\treturn FAILURE_TRANSACTION_SIZE;\n\t}\n";
include 'src/gateway.c', 'hooks/commits/transaction_size.h';
change 'src/gateway.c', qr/\tPRE\(raft_rc != 0\);\n\K/, "\tif (transaction_size_report(g, req, raft_rc)) {\n\t\treturn;\n\t}\n";
1;
