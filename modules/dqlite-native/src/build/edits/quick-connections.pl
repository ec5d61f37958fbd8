# A connection reads the schema when it runs its first statement, not when it opens.
#
# Before, this blocked the node, also when it created a branch: 15 ms for each copy of a database with 50 versioned tables. SQLite
# is compiled with the setting that the removed pragma made.
include 'src/vfs.c', 'connection_setup.h';
change 'src/vfs.c', qr/\t\/\* Disable syncs\. \*\/\n.*?\n\t\}\n\n/s, '';
change 'src/vfs.c', qr/(?=\trv = sqlite3_wal_autocheckpoint\(db, 0\);)/, <<'C';
	rv = connection_open_log(db, pzErrMsg);
	if (rv != SQLITE_OK) {
		return rv;
	}

C
1;
