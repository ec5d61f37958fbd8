# Only damaged pages keep a snapshot from being loaded.
#
# The engine also checked the rows again. Rows that were valid when they were written can fail that check later: because time has
# passed, because another version of SQLite computes another text for a number, or because a generated column that was added later
# can't be computed for them. The node then did not start, and did not say why.
needs 'node-limits';
include 'src/fsm.c', 'snapshot_check.h';
change 'src/fsm.c', qr/^static int integrityCheckCb\(.*?^\}\n\n/ms, '';
change 'src/fsm.c', qr/rv = VfsRestore\(conn, snapshot\);\n\n\tif \(rv == SQLITE_OK\) \{\n\K.*?(?=^\t\}\n)/ms, "\t\trv = snapshot_check_pages(conn, filename, &r->config->notices);\n"
	. "\t} else if (rv != SQLITE_BUSY) {\n\t\tsnapshot_check_report(&r->config->notices, filename, sqlite3_errstr(rv));\n";
1;
