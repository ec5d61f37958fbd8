# Counting a long list of values no longer crashes the node.
#
# For SELECT count(*) FROM (SELECT column1 FROM (VALUES …)), SQLite creates one nested expression for each row, and recursion
# then exceeds the stack. The setting disables only this optimization.
include 'src/vfs.c', 'hooks/statements/connection_setup.h';
change 'src/vfs.c', qr/(?=\trv = sqlite3_wal_autocheckpoint\(db, 0\);)/, "\tconnection_count_without_recursion(db);\n\n";
1;
