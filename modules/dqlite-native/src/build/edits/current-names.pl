# A result has the columns of the schema under which its statement has run.
#
# SQLite compiles a statement again in its first step if the schema has changed, and the names were written before that. So a "*"
# had the old names and the old number of columns, with the new values.
needs 'quick-rows';
change 'src/query.c', qr/int query__batch\(.*?\tint rc;\n/s, <<'C';
static int append_names(sqlite3_stmt *stmt, struct buffer *buffer)
{
	int column_count;
	char *cursor;
C
change 'src/query.c', qr/\tconst bool declared = .*\n/, <<'C';
	return SQLITE_OK;
}

int query__batch(sqlite3_stmt *stmt, struct buffer *buffer)
{
	const size_t names = buffer__offset(buffer);
	int rc = append_names(stmt, buffer);
	if (rc != SQLITE_OK) {
		return rc;
	}
	struct row_shape shape = rows_shape(stmt);
C
change 'src/query.c', qr/\t\trc = sqlite3_step\(stmt\);\n\K/, <<'C';
		if ((rc == SQLITE_ROW || rc == SQLITE_DONE) && rows_shape_is_outdated(stmt, &shape)) {
			shape = rows_shape(stmt);
			buffer->offset = names;
			rc = append_names(stmt, buffer) == SQLITE_OK ? rc : SQLITE_NOMEM;
		}
C
change 'src/query.c', 'buffer, column_count, declared)', 'buffer, shape.columns, shape.declared)';
change 'src/query.c', 'row), column_count)', 'row), shape.columns)';
1;
