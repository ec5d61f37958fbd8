# A connection reads the schema when it runs its first statement, not when it opens.
#
# Before, this blocked the node, also when it created a branch: 15 ms for each copy of a database with 50 versioned tables. SQLite
# is compiled with the setting that the removed pragma made.
include 'src/vfs.c', 'hooks/statements/connection_setup.h';
change 'src/vfs.c', qr/\t\/\* Disable syncs\. \*\/\n.*?\n\t\}\n\n/s, '';

# This is the last step. Before checkpoints on close are switched off, closing a connection that failed here would make one without
# any lock, after which the database refuses all commits.
change 'src/vfs.c', qr/\tsqlite3_set_authorizer\(db, vfsAuthorizer, NULL\);\n+\treturn \KSQLITE_OK/, 'connection_open_log(db, pzErrMsg)';
1;
