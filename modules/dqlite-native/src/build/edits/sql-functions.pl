# SQL functions for exact decimals, case beyond ASCII and times, with which the driver gets PostgreSQL's answers.
#
# They all have new names, so the indexes of existing databases stay valid.
include 'src/db.c', 'functions/sql_functions.h';
change 'src/db.c', qr/(?=\t\*out = conn;)/, <<'C';
	rv = sql_functions_register(conn);
	if (rv != SQLITE_OK) {
		sqlite3_close(conn);
		return rv;
	}
C
1;
