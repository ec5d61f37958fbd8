# The SQL function dqlite_columns(sql) returns the origin of each column of a result.
#
# The protocol only contains the names of the columns.
include 'src/db.c', 'hooks/statements/column_origins.h';
change 'src/db.c', qr/(?=\t\*out = conn;)/, <<'C';
	rv = column_origins_register(conn);
	if (rv != SQLITE_OK) {
		sqlite3_close(conn);
		return rv;
	}
C
1;
