# SQL functions and collations, with which the driver gets PostgreSQL's answers. Some of the functions are written in Java.
#
# They all have new names, so the indexes of existing databases stay valid. Every connection has them, because a schema may name them.
include 'src/config.h', 'hooks/statements/java_functions.h';
change 'src/config.h', qr/(?=\tstruct logger logger; )/, "\tconst struct java_function *java_functions;\n";
include 'src/db.c', 'functions/sql_functions.h';
include 'src/db.c', 'hooks/statements/collations.h';
change 'src/db.c', qr/(?=\t\*out = conn;)/, <<'C';
	rv = sql_functions_register(conn);
	rv = rv == SQLITE_OK ? java_functions_register(conn, db->config->java_functions) : rv;
	rv = rv == SQLITE_OK ? collations_register(conn) : rv;
	if (rv != SQLITE_OK) {
		sqlite3_close(conn);
		return rv;
	}
C
1;
