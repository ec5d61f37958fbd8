# Only damaged pages keep a snapshot from being loaded.
#
# The engine also checked the rows again. Rows that were valid when they were written can fail that check later: because time has
# passed, or because another version of SQLite computes another text for a number. The node then did not start.
include 'src/fsm.c', 'snapshot_check.h';
change 'src/fsm.c', qr/^static int integrityCheckCb\(.*?^\}\n\n/ms, '';
change 'src/fsm.c', qr/rv = VfsRestore\(conn, snapshot\);\n\n\tif \(rv == SQLITE_OK\) \{\n\K.*?(?=^\t\}\n)/ms, "\t\trv = snapshot_check_pages(conn, filename);\n";
1;
