# A connection reads the schema when it runs its first statement, not when it opens.
#
# Before, this blocked the node, also when it created a branch: 15 ms for each copy of a database with 50 versioned tables. The
# engine is compiled with the setting that the pragma made. The new pragma only opens the log, which checkpoints need.
change 'src/vfs.c', qr/\t\/\* Disable syncs\. \*\/\n\trv = sqlite3_exec\(db, "PRAGMA synchronous=OFF", NULL, NULL, pzErrMsg\);\n\tif \(rv != SQLITE_OK\) \{\n\t\ttracef\("synchronous=OFF failed"\);\n\t\treturn rv;\n\t\}\n\n/, '';
change 'src/vfs.c', qr/(?=\trv = sqlite3_wal_autocheckpoint\(db, 0\);)/, <<'END';
	rv = sqlite3_exec(db, "PRAGMA data_version", NULL, NULL, pzErrMsg);
	if (rv != SQLITE_OK) {
		return rv;
	}

END
1;
