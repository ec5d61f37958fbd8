/* Statements beside commits that are still pending. A twin of the database has only the durable ones. */

#include <stdio.h>
#include <string.h>

#include "clients.h"
#include "support/tests.h"

enum { ROUNDS = 400, PROBES = 40, IDS = 40, TEXT_SIZE = 512 };

static const char schema[] =
	"CREATE TABLE p (id INTEGER PRIMARY KEY AUTOINCREMENT, code TEXT COLLATE NOCASE UNIQUE, kind INT, n INT NOT NULL, cap INT CHECK (cap < 30));"
	"CREATE INDEX p_kind ON p (kind DESC, cap); CREATE INDEX p_some ON p (cap % 7) WHERE kind > 1;"
	"CREATE TABLE c (id INTEGER PRIMARY KEY, p INT REFERENCES p ON DELETE CASCADE ON UPDATE CASCADE, n); CREATE INDEX c_p ON c (p);"
	"CREATE TABLE w (a, b TEXT COLLATE RTRIM, n, PRIMARY KEY (a, b DESC)) WITHOUT ROWID; CREATE INDEX w_n ON w (n);"
	"CREATE TABLE few (id INTEGER PRIMARY KEY, n); CREATE TABLE copy (id INTEGER PRIMARY KEY, n);"
	"WITH RECURSIVE i (i) AS (SELECT 1 UNION ALL SELECT i + 2 FROM i WHERE i < 39) INSERT INTO p SELECT i, 'c' || i, i % 4, i, i % 20 FROM i;"
	"INSERT INTO c SELECT id, id, id FROM p WHERE id % 3 = 0; INSERT INTO w SELECT id % 5, code, id FROM p";

static struct database database;
static struct database twin_database;
static struct client writer;
static struct client prober;
static struct client twin;

/* It stands for the engine's function, which checks the range of a type. */
static void convert(sqlite3_context *context, __attribute__((unused)) int count, sqlite3_value **arguments)
{
	sqlite3_result_value(context, arguments[0]);
	if (sqlite3_value_int64(arguments[0]) < 0 || sqlite3_value_int64(arguments[0]) > sqlite3_value_int64(arguments[1])) {
		sqlite3_result_error(context, "out of range", -1);
	}
}

static void open_all(bool has_row_locks)
{
	database_create(&database);
	database_create(&twin_database);
	client_open(&writer, &database, has_row_locks);
	client_open(&prober, &database, has_row_locks);
	client_open(&twin, &twin_database, false);
	for (sqlite3 **db = (sqlite3 *[]){ writer.db, prober.db, twin.db, NULL }; *db != NULL; db++) {
		assert(sqlite3_create_function(*db, "dqlite_convert", 2, SQLITE_UTF8, NULL, convert, NULL, NULL) == SQLITE_OK);
	}
	assert(sqlite3_exec(writer.db, schema, NULL, NULL, NULL) == SQLITE_OK && sqlite3_exec(twin.db, schema, NULL, NULL, NULL) == SQLITE_OK);
}

static void close_all(void)
{
	client_close(&writer);
	client_close(&prober);
	client_close(&twin);
	database_delete(&database);
	database_delete(&twin_database);
}

/* Each # becomes a random ID, and each ~ a small number. */
static void pick(struct random *random, const char *const *patterns, size_t count, char sql[TEXT_SIZE])
{
	char *end = sql;
	for (const char *at = patterns[random_below(random, count)]; *at != '\0'; at++) {
		end += *at == '#' || *at == '~' ? sprintf(end, "%u", random_below(random, *at == '#' ? IDS : 5)) : sprintf(end, "%c", *at);
	}
}

static const char *const writes[] = {
	"INSERT INTO p VALUES (#, 'c#', ~, #, #)",
	"INSERT INTO p VALUES (#, NULL, ~, #, NULL)",
	"INSERT INTO p VALUES (#, 'C#', ~, #, #) ON CONFLICT DO NOTHING",
	"INSERT INTO p VALUES (#, 'c#', ~, #, #) ON CONFLICT DO UPDATE SET n = n + 1 WHERE n % 2 = 0",
	"REPLACE INTO p VALUES (#, 'c#', ~, #, ~)",
	"UPDATE p SET n = n + 1 WHERE id = #",
	"UPDATE p SET n = n + 1 WHERE code = 'c#' AND n % 2 = 0",
	"UPDATE p SET n = n + 1 WHERE id = # RETURNING n",
	"UPDATE p SET n = dqlite_convert(n + #, 50) WHERE id = ~",
	"UPDATE p SET n = dqlite_convert(n - #, 50) WHERE id = ~",
	"UPDATE p SET n = 100 / (n % 3) WHERE id = ~",
	"UPDATE few SET n = dqlite_convert(n + #, 50)",
	"UPDATE few SET n = iif(# < 9, NULL, #.5) WHERE id = ~",
	"UPDATE p SET cap = n WHERE id = #",
	"UPDATE p SET cap = cap + 9 WHERE id = #",
	"UPDATE p SET code = code, kind = kind, n = # WHERE id = #",
	"UPDATE p SET code = 'c' || n WHERE id = #",
	"UPDATE p SET kind = ~ WHERE id BETWEEN # AND # AND id % 5 = 0",
	"UPDATE p SET id = # WHERE id = #",
	"DELETE FROM p WHERE id = #",
	"DELETE FROM p WHERE id = (SELECT id FROM p WHERE kind = ~ ORDER BY cap LIMIT 1) RETURNING id",
	"INSERT INTO c VALUES (#, #, #)",
	"UPDATE c SET p = # WHERE id = #",
	"UPDATE c SET n = n + 1 WHERE p = #",
	"DELETE FROM c WHERE p = #",
	"INSERT INTO w VALUES (~, 'c#', #)",
	"INSERT OR IGNORE INTO w VALUES (~.0, 'c# ', #)",
	"UPDATE w SET n = n + 1 WHERE a = ~ AND b = 'c#'",
	"DELETE FROM w WHERE a = ~ AND b = 'c#'",
	"INSERT INTO few VALUES (~, #)",
	"UPDATE few SET n = # WHERE id = ~",
	"DELETE FROM few",
};

static const char *const reads[] = {
	"SELECT * FROM p WHERE id = #",
	"SELECT 1 FROM p WHERE id = #",
	"SELECT * FROM p WHERE code = 'C#'",
	"SELECT id FROM p WHERE id > # LIMIT ~",
	"SELECT n FROM p WHERE id >= #.5 LIMIT ~",
	"SELECT id FROM p WHERE id >= # LIMIT 1",
	"SELECT id FROM p WHERE id < # ORDER BY id DESC LIMIT ~",
	"SELECT n FROM p WHERE id <= # ORDER BY id DESC LIMIT ~",
	"SELECT id FROM p WHERE id < 'text' ORDER BY id DESC LIMIT ~",
	"SELECT EXISTS (SELECT 1 FROM p WHERE id BETWEEN # AND #)",
	"SELECT code FROM p WHERE code > 'c#' ORDER BY code LIMIT ~",
	"SELECT code FROM p WHERE code <= 'c#' ORDER BY code DESC LIMIT ~",
	"SELECT id FROM p WHERE code IS NULL",
	"SELECT id FROM p WHERE kind = ~ ORDER BY cap LIMIT ~",
	"SELECT id FROM p WHERE kind = ~.0 ORDER BY cap DESC LIMIT ~",
	"SELECT id FROM p WHERE kind = ~ AND cap >= # ORDER BY cap LIMIT ~",
	"SELECT id FROM p WHERE kind < ~ ORDER BY kind DESC, cap LIMIT ~",
	"SELECT id FROM p WHERE kind = ~ AND cap IN (#, #, #)",
	"SELECT id FROM p WHERE kind IN (~, ~) AND cap = #",
	"SELECT id FROM p WHERE kind > 1 AND cap % 7 = ~",
	"SELECT id FROM p WHERE id = # OR code = 'c#' ORDER BY id",
	"SELECT DISTINCT kind FROM p",
	"SELECT min(id) FROM p",
	"SELECT max(code) FROM p",
	"SELECT max(cap) FROM p WHERE kind = ~",
	"SELECT count(*) FROM c",
	"SELECT sum(n) FROM c",
	"SELECT # IN (SELECT id FROM p), 'c#' IN (SELECT code FROM p)",
	"SELECT p.id, c.n FROM p LEFT JOIN c ON c.p = p.id WHERE p.id IN (#, #)",
	"SELECT c.id, p.n FROM c RIGHT JOIN p ON p.id = c.id AND c.n > # WHERE p.id > #",
	"SELECT p.id FROM p, few WHERE p.id = # AND few.id = ~",
	"SELECT count(*) FROM c, w, few",
	"SELECT * FROM w WHERE a = ~ AND b = 'c# '",
	"SELECT b FROM w WHERE a = ~ AND b < 'c#' LIMIT ~",
	"SELECT a, b FROM w WHERE n = #",
	"SELECT * FROM few",
	"SELECT * FROM sqlite_sequence",
};

/* A savepoint may undo a part of it. Returns the statements, for the twin. */
static void commit_randomly(struct random *random, char *script)
{
	char sql[TEXT_SIZE];
	script += sprintf(script, "BEGIN%c", '\0');
	client_require(&writer, "BEGIN");
	for (uint32_t left = 1 + random_below(random, 4); left > 0; left--) {
		static const char *const others[] = { "SAVEPOINT s", "ROLLBACK TO s" };
		const bool is_other = one_in(random, 4);
		pick(random, is_other ? others : writes, is_other ? COUNT_OF(others) : COUNT_OF(writes), sql);
		client_run(&writer, sql);
		script += sprintf(script, "%s%c", sql, '\0');
	}
	sprintf(script, "COMMIT%c", '\0');
	client_commit_pending(&writer);
}

/* Returns whether the statement may be answered at once. */
static bool probe(const char *sql, bool is_write)
{
	const int code = client_run(&prober, sql);
	if (prober.tracer.depends_on != 0 || (code != SQLITE_OK && prober.tracer.follows != 0)) {
		return false;
	}
	if (code != client_run(&twin, sql) || strcmp(prober.result, twin.result) != 0 ||
	    (is_write && code == SQLITE_OK && sqlite3_changes(prober.db) != sqlite3_changes(twin.db))) {
		fprintf(stderr, "%s\ngives %d:\n%s\nand without the pending commits:\n%s\n", sql, code, prober.result, twin.result);
		assert(false);
	}
	return true;
}

/* Later statements of a transaction could read what an earlier one has made of pending values. */
static unsigned probe_randomly(struct random *random)
{
	char sql[TEXT_SIZE];
	unsigned answers = 0;
	client_require(&prober, "BEGIN");
	client_require(&twin, "BEGIN");
	for (bool is_answered = true; is_answered && answers < 6; answers += is_answered) {
		const bool is_write = one_in(random, 3);
		pick(random, is_write ? writes : reads, is_write ? COUNT_OF(writes) : COUNT_OF(reads), sql);
		is_answered = probe(sql, is_write);
	}
	client_require(&prober, "ROLLBACK");
	client_require(&twin, "ROLLBACK");
	return answers;
}

TEST(statements_that_depend_on_nothing_have_their_durable_result)
{
	static char scripts[2][8 * TEXT_SIZE];
	unsigned answers = 0;
	for (int round = 0; round < ROUNDS; round++) {
		if (round % 100 == 0) {
			open_all(round % 200 == 0);
		}
		const uint32_t commits = 1 + random_below(random, COUNT_OF(scripts));
		for (uint32_t i = 0; i < commits; i++) {
			commit_randomly(random, scripts[i]);
		}
		for (int i = 0; i < PROBES; i++) {
			answers += probe_randomly(random);
		}
		for (uint32_t i = 0; i < commits; i++) {
			for (const char *sql = scripts[i]; *sql != '\0'; sql += strlen(sql) + 1) {
				client_run(&twin, sql);
			}
		}
		traces_forget(&database.locks.traces, database.locks.traces.last_number);
		if (round % 100 == 99) {
			close_all();
		}
	}
	/* Most are answered, but many transactions meet one that is not. */
	assert(answers > ROUNDS * PROBES * 3 && answers < ROUNDS * PROBES * 11 / 2);
}

#define LOCK(strength, id) "SELECT dqlite_lock_row('" strength "', 'WAIT', 'p', rowid) FROM p WHERE id = " #id
#define MANY "WITH RECURSIVE i (i) AS (SELECT 100 UNION ALL SELECT i + 1 FROM i WHERE i < 6000) "

TEST(statements_depend_only_on_what_they_meet)
{
	enum outcome { GOES_ON, FOLLOWS, WAITS };
	static const struct {
		const char *pending;
		const char *next;
		enum outcome outcome;
	} cases[] = {
		{ "INSERT INTO p (code, n) VALUES ('x', 0)", "INSERT INTO p (code, n) VALUES ('y', 0) RETURNING id", GOES_ON },
		{ "INSERT INTO p (code, n) VALUES ('x', 0)", "INSERT INTO p (code, n) VALUES ('X', 0)", WAITS },
		{ "INSERT INTO p (code, n) VALUES (NULL, 0)", "INSERT INTO p (code, n) VALUES (NULL, 0)", GOES_ON },
		{ "INSERT INTO p (code, n) VALUES ('x', 0)", "INSERT INTO p (code, n) VALUES ('c1', 0)", GOES_ON },
		{ "INSERT INTO p (code, n) VALUES ('x', 0)", "SELECT seq FROM sqlite_sequence", WAITS },
		{ "INSERT INTO p VALUES (2, 'x', 1, 0, 19)", "INSERT INTO c VALUES (2, 2, 0)", WAITS },
		{ "INSERT INTO p VALUES (2, 'x', 1, 0, 19)", "SELECT * FROM p WHERE id IN (1, 3, 4)", GOES_ON },
		{ "INSERT INTO p VALUES (2, 'x', 1, 0, 19)", "SELECT * FROM p WHERE id > 2", GOES_ON },
		{ "INSERT INTO p VALUES (2, 'x', 1, 0, 19)", "SELECT * FROM p WHERE kind = 1 ORDER BY cap LIMIT 1", GOES_ON },
		{ "INSERT INTO p VALUES (2, 'x', 1, 0, 19)", "SELECT * FROM p WHERE kind = 1", WAITS },
		{ "INSERT INTO p VALUES (2, 'x', 1, 0, 19)", "SELECT * FROM p WHERE kind = 3", GOES_ON },
		{ "INSERT INTO p VALUES (2, 'x', 1, 0, 19)", "SELECT * FROM c", GOES_ON },
		{ "UPDATE p SET n = 0 WHERE id = 1", "UPDATE p SET n = n + 1 WHERE id = 3 RETURNING n", GOES_ON },
		{ "UPDATE p SET n = 0 WHERE id = 1", "UPDATE p SET n = n + 1 WHERE id = 1", FOLLOWS },
		{ "UPDATE p SET n = 0 WHERE id = 1", "UPDATE p SET n = n + 1 WHERE code = 'c1'", FOLLOWS },
		{ "UPDATE p SET n = 0 WHERE id = 1", "UPDATE p SET n = n + 1 WHERE id = 1 AND n < 5", WAITS },
		{ "UPDATE p SET n = 0 WHERE id = 1", "UPDATE p SET n = 5 WHERE id = 1", FOLLOWS },
		{ "UPDATE p SET n = 0 WHERE id = 1", "UPDATE p SET n = 1 / (n - 1) WHERE id = 1", WAITS },
		{ "UPDATE p SET n = 0 WHERE id = 9", "UPDATE p SET n = dqlite_convert(n + 20, 29) WHERE id = 9", FOLLOWS },
		{ "UPDATE p SET n = 0 WHERE id = 9", "UPDATE p SET n = dqlite_convert(n + 20, 28) WHERE id = 9", WAITS },
		{ "UPDATE p SET n = 20 WHERE id = 9", "UPDATE p SET n = dqlite_convert(n - 9, 99) WHERE id = 9", FOLLOWS },
		{ "UPDATE p SET n = 20 WHERE id = 9", "UPDATE p SET n = dqlite_convert(n - 10, 99) WHERE id = 9", WAITS },
		{ "UPDATE p SET n = 20.5 WHERE id = 9", "UPDATE p SET n = dqlite_convert(n + 1, 99) WHERE id = 9", WAITS },
		{ "UPDATE p SET n = 0 WHERE id = 1", "UPDATE p SET cap = n WHERE id = 1", WAITS },
		{ "UPDATE p SET n = 0 WHERE id = 1", "SELECT count(*) FROM p", GOES_ON },
		{ "UPDATE p SET id = 1, code = 'c1', n = 0 WHERE id = 1", "INSERT INTO c VALUES (2, 1, 0)", GOES_ON },
		{ "UPDATE p SET id = 1, code = 'c1', n = 0 WHERE id = 1", "SELECT id FROM p WHERE code = 'c1'", GOES_ON },
		{ "UPDATE p SET n = 0 WHERE id = 1", LOCK("UPDATE", 1), WAITS },
		{ "UPDATE p SET n = 0 WHERE id = 1", LOCK("KEY SHARE", 1), GOES_ON },
		{ LOCK("UPDATE", 1), LOCK("SHARE", 1), WAITS },
		{ LOCK("UPDATE", 1), LOCK("UPDATE", 3), GOES_ON },
		{ LOCK("UPDATE", 1), "UPDATE p SET n = 0 WHERE id = 1", FOLLOWS },
		{ "SELECT dqlite_lock_key('UPDATE', 'WAIT', 7)", "SELECT dqlite_lock_key('UPDATE', 'WAIT', 7)", WAITS },
		{ "INSERT INTO few VALUES (1, 1)", LOCK("UPDATE", 1), GOES_ON },
		/* This takes the whole lock. */
		{ "UPDATE sqlite_sequence SET seq = 99", LOCK("UPDATE", 1), WAITS },
		{ "INSERT INTO few VALUES (1, 1)", "INSERT INTO copy SELECT * FROM few", WAITS },
		{ MANY "INSERT INTO few SELECT i, i FROM i", "SELECT * FROM few WHERE id = 6000", WAITS },
		{ MANY "INSERT INTO few SELECT i, i FROM i", "SELECT * FROM p", GOES_ON },
		{ "INSERT INTO w VALUES (9, 'x', zeroblob(2000))", "SELECT a FROM w WHERE a = 9", WAITS },
		{ "DELETE FROM c WHERE id = 3", "PRAGMA data_version", WAITS },
		{ "DELETE FROM c WHERE id = 3", "PRAGMA page_count", WAITS },
		{ "DELETE FROM c WHERE id = 3", "SELECT ncell FROM dbstat WHERE name = 'c'", WAITS },
		{ "DELETE FROM c WHERE id = 3", "PRAGMA schema_version", GOES_ON },
		{ "PRAGMA user_version = 1", "SELECT 1", WAITS },
		{ "CREATE TABLE u (x)", "SELECT 1", WAITS },
	};
	for (size_t i = 0; i < COUNT_OF(cases); i++) {
		munit_logf(MUNIT_LOG_INFO, "%s; %s", cases[i].pending, cases[i].next);
		open_all(true);
		client_require(&writer, "BEGIN");
		client_require(&writer, cases[i].pending);
		client_commit_pending(&writer);
		client_run(&prober, cases[i].next);
		assert(cases[i].outcome == (prober.tracer.depends_on != 0 ? WAITS : prober.tracer.follows != 0 ? FOLLOWS : GOES_ON));
		close_all();
	}
}

TEST(statements_depend_on_a_row_whose_return_was_rolled_back)
{
	static const char *const steps[] = { "BEGIN", "DELETE FROM c WHERE id = 3", "SAVEPOINT s", "INSERT INTO c VALUES (3, 3, 3)", "ROLLBACK TO s" };
	open_all(false);
	for (size_t i = 0; i < COUNT_OF(steps); i++) {
		client_require(&writer, steps[i]);
	}
	client_commit_pending(&writer);
	assert(strcmp(client_require(&prober, "SELECT id FROM c WHERE id = 3"), "") == 0 && prober.tracer.depends_on == 1);
	close_all();
}

static uint64_t find_read(const char *sql, uint64_t newest)
{
	sqlite3_stmt *stmt;
	assert(sqlite3_prepare_v2(prober.db, sql, -1, &stmt, NULL) == SQLITE_OK);
	const uint64_t found = traces_find_read(&database.locks.traces, stmt, newest);
	sqlite3_finalize(stmt);
	return found;
}

TEST(statements_depend_on_the_newest_commit_that_they_meet)
{
	open_all(true);
	for (int id = 1; id <= 5; id += 2) {
		char sql[TEXT_SIZE];
		sprintf(sql, "DELETE FROM p WHERE id = %d", id);
		client_require(&writer, "BEGIN");
		client_require(&writer, sql);
		client_commit_pending(&writer);
	}
	client_require(&prober, "SELECT * FROM p WHERE id IN (3, 1)");
	assert(prober.tracer.depends_on == 2);
	client_require(&prober, "SELECT min(id) FROM p");
	assert(prober.tracer.depends_on == 3);
	traces_forget(&database.locks.traces, 2);
	client_require(&prober, "SELECT * FROM p WHERE id IN (3, 1)");
	assert(prober.tracer.depends_on == 0);

	assert(find_read("SELECT * FROM p WHERE id = 9", 3) == 3 && find_read("SELECT * FROM p WHERE id = 9", 2) == 0);
	assert(find_read("SELECT * FROM w, json_each('[]'), pragma_schema_version", 3) == 0);
	assert(find_read("PRAGMA data_version", 3) == 3 && find_read("SELECT * FROM dbstat", 3) == 3);
	close_all();
}
