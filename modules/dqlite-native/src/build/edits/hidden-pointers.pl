# No SQL function takes or returns an address in memory.
#
# With bound parameters fts3_tokenizer() did both, so that access to the port reached the memory of the application.
include 'src/db.c', 'hooks/statements/connection_setup.h';
change 'src/db.c', qr/(?=\t\*out = conn;)/, <<'C';
	rv = connection_hide_pointers(conn);
	if (rv != SQLITE_OK) {
		sqlite3_close(conn);
		return rv;
	}
C
1;
