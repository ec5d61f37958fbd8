# A snapshot removes the databases that it does not contain.
#
# A follower that got a snapshot instead of the entry of PRAGMA delete_database kept that database, and served it as the leader.
needs 'kept-follower';
needs 'late-snapshots';
reveal 'src/vfs.c', 'vfsResetDatabaseFileHeader';
include 'src/fsm.c', 'deleted_databases.h';
change 'src/fsm.c', qr/(?=\tfor \(i = 0; i < header\.n; i\+\+\) \{)/, "\tconst struct cursor databases = cursor;\n";
change 'src/fsm.c', qr/(?=\t\/\* Don't use sqlite3_free as this buffer is allocated by raft)/, <<'C';
	rv = deleted_databases_remove(f->registry, databases, header.n);
	if (rv != RAFT_OK) {
		return rv;
	}

C
1;
