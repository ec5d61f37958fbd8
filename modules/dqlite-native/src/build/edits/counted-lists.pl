# Counting a long list of values no longer crashes the node.
#
# For SELECT count(*) FROM (SELECT column1 FROM (VALUES …)), SQLite creates one nested expression for each row, and recursion
# then exceeds the stack. The setting disables only this optimization.
change 'src/vfs.c', qr/(?=\trv = sqlite3_wal_autocheckpoint\(db, 0\);)/, <<'END';
	sqlite3_test_control(SQLITE_TESTCTRL_OPTIMIZATIONS, db, 0x00000200 /* count-of-view */);

END
1;
