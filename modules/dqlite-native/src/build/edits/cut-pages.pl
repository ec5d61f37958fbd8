# A follower ignores the pages of an entry that lie beyond the new size of the database.
#
# Closing a database of one page ended the process if another page came last.
needs 'kept-follower';
needs 'page-tables';
change 'src/fsm.c', qr/\trv = VfsApply\(conn, &transaction\);\n/, <<'C';
	if (conn == db->follower) {
		follower_drop_cut_pages(db, &transaction);
	}
	rv = transaction.n_pages > 0 ? VfsApply(conn, &transaction) : SQLITE_OK;
C
1;
