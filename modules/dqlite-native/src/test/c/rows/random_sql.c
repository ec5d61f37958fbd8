#include "random_sql.h"

#include <assert.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { IDS = 14 };

#define ONE_OF(random, ...) ((const char *[]){ __VA_ARGS__ })[random_below(random, sizeof((const char *[]){ __VA_ARGS__ }) / sizeof(char *))]

__attribute__((format(printf, 2, 3))) static void add(char *sql, const char *format, ...)
{
	const size_t used = strlen(sql);
	va_list arguments;
	va_start(arguments, format);
	assert((size_t)vsnprintf(sql + used, SQL_SIZE - used, format, arguments) < SQL_SIZE - used);
	va_end(arguments);
}

static void add_reference(struct random *random, char *sql, unsigned parents, const char *column)
{
	if (parents > 0 && !one_in(random, 4)) {
		add(sql, " REFERENCES t%u (%s)", random_below(random, parents), column);
		add(sql, " ON DELETE %s", ONE_OF(random, "CASCADE", "CASCADE", "SET NULL", "NO ACTION", "RESTRICT"));
		add(sql, " ON UPDATE %s", ONE_OF(random, "CASCADE", "SET NULL", "NO ACTION", "RESTRICT"));
		add(sql, "%s", one_in(random, 3) ? " DEFERRABLE INITIALLY DEFERRED" : "");
	}
}

static void add_table(struct random *random, char *sql, unsigned table, const char *collation)
{
	const bool lacks_rowid = one_in(random, 3);
	add(sql, "CREATE TABLE t%u (body, id %s", table,
	    lacks_rowid ? ONE_OF(random, "INTEGER PRIMARY KEY", "INT PRIMARY KEY DESC") :
			  ONE_OF(random, "INTEGER PRIMARY KEY", "INTEGER PRIMARY KEY AUTOINCREMENT", "INT PRIMARY KEY", "INT UNIQUE"));
	add(sql, ", code TEXT COLLATE %s %s UNIQUE, n %s", collation, one_in(random, 4) ? "NOT NULL" : "", ONE_OF(random, "NUMERIC", "REAL", "BLOB"));
	add(sql, " CHECK (n < 12), up INT");
	add_reference(random, sql, table + 1, "id");
	add(sql, ", up_code TEXT COLLATE %s", collation);
	/* SQLite itself loses track of a row that refers to its own code in another spelling. */
	if (one_in(random, 2)) {
		add_reference(random, sql, table, "code");
	}
	add(sql, ", twice AS (n * 2) %s)%s;\n", ONE_OF(random, "STORED", "VIRTUAL"), lacks_rowid ? " WITHOUT ROWID" : "");
	for (unsigned i = random_below(random, 4); i > 0; i--) {
		const bool is_unique = one_in(random, 3);
		add(sql, "CREATE %s INDEX t%u_%u ON t%u %s;\n", is_unique ? "UNIQUE" : "", table, i, table,
		    is_unique ? ONE_OF(random, "(up, n)", "(n) WHERE n > 6", "(lower(code), twice DESC)", "(body, id)") :
				ONE_OF(random, "(up)", "(up_code, n DESC)", "(n) WHERE up IS NOT NULL", "(length(body), code COLLATE NOCASE)", "(body)"));
	}
}

static void add_trigger(struct random *random, char *sql, unsigned table)
{
	const unsigned other = random_below(random, TABLES);
	add(sql, "CREATE TRIGGER t%u_trigger ", table);
	switch (random_below(random, 6)) {
		case 0:
			return add(sql, "AFTER INSERT ON t%u BEGIN INSERT INTO audit VALUES (new.id, last_insert_rowid()); END;\n", table);
		case 1:
			return add(sql, "AFTER DELETE ON t%u BEGIN INSERT INTO event VALUES (old.code); END;\n", table);
		case 2:
			return add(sql, "AFTER UPDATE OF n ON t%u BEGIN UPDATE t%u SET body = new.n WHERE id = new.id; END;\n", table, other);
		case 3:
			return add(sql, "AFTER UPDATE OF code ON t%u BEGIN DELETE FROM t%u WHERE id = new.up; END;\n", table, other);
		default:
			return add(sql, "BEFORE %s ON t%u WHEN new.n = 5 BEGIN SELECT RAISE(%s); END;\n", one_in(random, 2) ? "INSERT" : "UPDATE", table,
				   ONE_OF(random, "IGNORE", "ABORT, 'five'", "FAIL, 'five'"));
	}
}

void random_schema(struct random *random, char sql[SQL_SIZE])
{
	sql[0] = '\0';
	add(sql, "CREATE TABLE audit (id, last); CREATE TABLE event (payload); CREATE TABLE counted (id INTEGER PRIMARY KEY AUTOINCREMENT);\n");
	const char *collation = ONE_OF(random, "BINARY", "NOCASE", "RTRIM");
	for (unsigned table = 0; table < TABLES; table++) {
		add_table(random, sql, table, collation);
	}
	for (unsigned table = 0; table < TABLES; table++) {
		if (one_in(random, 2)) {
			add_trigger(random, sql, table);
		}
	}
}

void random_temporary_trigger(struct random *random, char sql[SQL_SIZE])
{
	sql[0] = '\0';
	add(sql, "CREATE TEMP TABLE own (id); CREATE TEMP TRIGGER own BEFORE INSERT ON t%u BEGIN INSERT INTO own VALUES (new.code); END",
	    random_below(random, TABLES));
}

static void add_id(struct random *random, char *sql, uint32_t nulls)
{
	if (one_in(random, nulls)) {
		add(sql, "NULL");
	} else {
		add(sql, "%u", 1 + random_below(random, IDS));
	}
}

static void add_code(struct random *random, char *sql, uint32_t nulls)
{
	if (one_in(random, nulls)) {
		add(sql, "NULL");
	} else {
		const char letter = (char)((one_in(random, 4) ? 'A' : 'a') + random_below(random, IDS));
		add(sql, "'%c%s'", letter, one_in(random, 4) ? " " : "");
	}
}

static void add_value(struct random *random, char *sql, const char *column)
{
	if (strcmp(column, "body") == 0) {
		const unsigned length = random_below(random, one_in(random, 4) ? 3000 : 40);
		add(sql, one_in(random, 2) ? "zeroblob(%u)" : "CAST(printf('%%.*c', %u, 'x') AS BLOB)", length);
	} else if (strcmp(column, "n") == 0) {
		const unsigned whole = random_below(random, 13);
		add(sql, "%u%s", whole, ONE_OF(random, "", "", ".0", ".5"));
	} else if (strstr(column, "code") != NULL) {
		add_code(random, sql, column[0] == 'u' ? 2 : 8);
	} else {
		add_id(random, sql, column[0] == 'u' ? 2 : 4);
	}
}

static const char *const columns[] = { "id", "code", "n", "up", "up_code", "body" };
enum { COLUMNS = sizeof columns / sizeof *columns };

static void add_condition(struct random *random, char *sql)
{
	if (!one_in(random, 30)) {
		const char *column = columns[one_in(random, 2) ? 0 : random_below(random, COLUMNS - 1)];
		add(sql, " WHERE %s %s ", column, ONE_OF(random, "=", "=", "=", "=", "<", ">"));
		add_value(random, sql, column);
	}
}

static void add_assignment(struct random *random, char *sql)
{
	const char *column = columns[random_below(random, COLUMNS)];
	if (one_in(random, 4)) {
		return add(sql, "%s", ONE_OF(random, "n = n + 1", "id = id + 1", "id = id, code = code", "code = upper(code)", "up = id",
						"up = up, up_code = up_code"));
	}
	add(sql, "%s = ", column);
	add_value(random, sql, column);
}

static void add_insert(struct random *random, char *sql, const char *conflict)
{
	add(sql, "INSERT %s INTO t%u (id, code, n, up, up_code, body) ", conflict, random_below(random, TABLES));
	if (one_in(random, 8)) {
		add(sql, "SELECT id, code, n, up, NULL, body FROM t%u WHERE id %% 3 = 0", random_below(random, TABLES));
	} else {
		for (unsigned row = 0; row == 0 || one_in(random, 4); row++) {
			for (unsigned i = 0; i < COLUMNS; i++) {
				add(sql, "%s", i > 0 ? ", " : row > 0 ? ", (" : "VALUES (");
				add_value(random, sql, columns[i]);
			}
			add(sql, ")");
		}
	}
	if (one_in(random, 8)) {
		add(sql, " ON CONFLICT DO NOTHING");
	} else if (one_in(random, 5)) {
		add(sql, " ON CONFLICT (%s) DO UPDATE SET ", ONE_OF(random, "id", "code"));
		add_assignment(random, sql);
	}
}

static void add_write(struct random *random, char *sql)
{
	const char *conflict = one_in(random, 100) ? "OR ROLLBACK" : ONE_OF(random, "", "", "", "", "OR REPLACE", "OR IGNORE", "OR FAIL");
	const unsigned kind = random_below(random, 10);
	if (kind < 5) {
		add_insert(random, sql, conflict);
	} else if (kind < 9) {
		add(sql, "UPDATE %s t%u SET ", conflict, random_below(random, TABLES));
		add_assignment(random, sql);
		add_condition(random, sql);
	} else {
		add(sql, "DELETE FROM t%u", random_below(random, TABLES));
		add_condition(random, sql);
	}
	add(sql, "%s", one_in(random, 6) ? " RETURNING id, body" : "");
}

void random_statement(struct random *random, bool is_in_transaction, char sql[SQL_SIZE])
{
	sql[0] = '\0';
	if (!is_in_transaction && !one_in(random, 4)) {
		add(sql, "%s", ONE_OF(random, "BEGIN", "SAVEPOINT s0"));
	} else if (is_in_transaction && one_in(random, 10)) {
		add(sql, "%s", ONE_OF(random, "COMMIT", "COMMIT", "COMMIT", "ROLLBACK"));
	} else if (is_in_transaction && one_in(random, 4)) {
		const unsigned savepoint = random_below(random, 3);
		add(sql, "%s s%u", ONE_OF(random, "SAVEPOINT", "SAVEPOINT", "ROLLBACK TO", "ROLLBACK TO", "RELEASE"), savepoint);
	} else if (one_in(random, 20)) {
		add(sql, "%s", ONE_OF(random, "INSERT INTO counted DEFAULT VALUES", "DELETE FROM counted", "INSERT INTO event VALUES ('e')", "DELETE FROM audit"));
	} else {
		add_write(random, sql);
	}
}
