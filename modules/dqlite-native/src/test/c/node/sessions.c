#include "sessions.h"

#include <endian.h>
#include <inttypes.h>
#include <poll.h>
#include <sqlite3.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "single_node.h"
#include "src/protocol.h"

enum { MOST_SESSIONS = 16, MOST_COLUMNS = 16, VALUE_SIZE = 256 };

/* In the list of connections */
enum { CLIENT_COLUMN = 1, STATE_COLUMN = 5, LOCK_COLUMN = 7, WAITERS_COLUMN = 10 };

static struct single_node node;
static struct session sessions[MOST_SESSIONS];
static size_t session_count;
static struct session *observer;
static struct input body;

/* Unlike an assertion, this says what has come. */
__attribute__((format(printf, 3, 4))) static void require(bool holds, const struct session *session, const char *format, ...)
{
	if (!holds) {
		va_list arguments;
		va_start(arguments, format);
		fprintf(stderr, "%s: expected ", session->name);
		vfprintf(stderr, format, arguments);
		fprintf(stderr, ", and its last answer has the failure %d | %d << 8 and the text \"%s\"\n", session->failure & 0xff, session->failure >> 8,
			session->text);
		va_end(arguments);
		abort();
	}
}

uint64_t now_milliseconds(void)
{
	struct timespec now;
	clock_gettime(CLOCK_MONOTONIC, &now);
	return (uint64_t)now.tv_sec * 1000 + (uint64_t)now.tv_nsec / 1000000;
}

static void send_body(struct session *session, uint8_t type)
{
	const uint8_t version_and_mark[] = { 0, session->schema_version, session->schema_version != 0 ? 0x80 : 0 };
	assert(send_request(session->fd, type, version_and_mark, &body));
	body.size = 0;
}

static uint64_t take_word(const uint8_t **at)
{
	uint64_t word;
	memcpy(&word, *at, WORD);
	*at += WORD;
	return le64toh(word);
}

static const char *take_text(const uint8_t **at)
{
	const char *text = (const char *)*at;
	*at += (strlen(text) / WORD + 1) * WORD;
	return text;
}

struct row {
	size_t columns;
	char values[MOST_COLUMNS][VALUE_SIZE];
	bool continues; /* after the last row of a response: whether another one follows */
};

/* Returns the place of the first row. */
static const uint8_t *begin_rows(struct response response, struct row *row)
{
	const uint8_t *at = response.body;
	row->columns = take_word(&at);
	assert(row->columns <= MOST_COLUMNS);
	for (size_t i = 0; i < row->columns; i++) {
		take_text(&at);
	}
	return at;
}

static bool take_row(const uint8_t **at, struct row *row)
{
	uint64_t types = take_word(at);
	row->continues = types == DQLITE_RESPONSE_ROWS_PART;
	if (row->continues || types == DQLITE_RESPONSE_ROWS_DONE) {
		return false;
	}
	for (size_t i = 0; i < row->columns; i++, types >>= 4) {
		const uint64_t type = types & 0xf;
		assert(type == SQLITE_TEXT || type == SQLITE_INTEGER || type == SQLITE_NULL);
		if (type == SQLITE_TEXT) {
			snprintf(row->values[i], VALUE_SIZE, "%s", take_text(at));
		} else {
			snprintf(row->values[i], VALUE_SIZE, type == SQLITE_NULL ? "null" : "%" PRId64, (int64_t)take_word(at));
		}
	}
	return true;
}

/* Returns whether more rows follow. */
static bool keep_rows(struct session *session, struct response response)
{
	struct row row;
	for (const uint8_t *at = begin_rows(response, &row); take_row(&at, &row); session->row_count++) {
		for (size_t i = 0; i < row.columns; i++) {
			const size_t length = strlen(session->text);
			snprintf(session->text + length, sizeof session->text - length, "%s%s", i > 0 ? "," : session->row_count > 0 ? " " : "", row.values[i]);
		}
	}
	return row.continues;
}

/* The failure of a query may begin with rows. So this finds the code from the end: of the message, only the last word has a zero. */
static void keep_failure(struct session *session, struct response response)
{
	const uint8_t *at = response.body + response.size - 2 * WORD;
	while (memchr(at, 0, WORD) == NULL) {
		at -= WORD;
	}
	session->failure = (int)take_word(&at);
	snprintf(session->text, sizeof session->text, "%s", take_text(&at));
	assert(session->failure != 0);
}

int take_answer(struct session *session)
{
	session->failure = 0;
	session->changes = session->row_count = 0;
	session->text[0] = '\0';
	struct response response;
	do {
		response = receive_response(session->fd);
		require(response.type != CLOSED, session, "an open connection");
	} while (response.type == DQLITE_RESPONSE_ROWS && keep_rows(session, response));
	if (response.type == DQLITE_RESPONSE_FAILURE) {
		keep_failure(session, response);
	} else if (response.type == DQLITE_RESPONSE_RESULT) {
		const uint8_t *at = response.body + WORD; /* behind the last rowid */
		session->changes = take_word(&at);
	}
	return session->failure;
}

static void require_answer(struct session *session, int failure, const char *sql)
{
	require(take_answer(session) == failure, session, "the failure %d | %d << 8 of %s", failure & 0xff, failure >> 8, sql);
}

void succeeds(struct session *session)
{
	fails(session, 0);
}

void fails(struct session *session, int failure)
{
	require_answer(session, failure, "its request");
}

bool has_answer(const struct session *session)
{
	return poll(&(struct pollfd){ .fd = session->fd, .events = POLLIN }, 1, 0) > 0;
}

static void exchange(struct session *session, uint8_t type)
{
	send_body(session, type);
	succeeds(session);
}

void set_mode(struct session *session, uint64_t mode)
{
	session->mode = mode;
	put_number(&body, mode, WORD);
	put_number(&body, session->wait_milliseconds, WORD);
	put_number(&body, session->outer, WORD);
	exchange(session, DQLITE_REQUEST_ROW_LOCKS);
}

/* The introduction has the wait of a statement that is not in an open transaction. */
void set_wait(struct session *session, uint64_t milliseconds)
{
	session->wait_milliseconds = milliseconds;
	put_text(&body, session->name);
	put_number(&body, false, WORD);
	put_number(&body, milliseconds, WORD);
	exchange(session, DQLITE_REQUEST_INTRODUCE);
	set_mode(session, session->mode);
}

struct session *session(uint64_t mode)
{
	assert(session_count < MOST_SESSIONS);
	struct session *opened = &sessions[session_count++];
	*opened = (struct session){ .fd = single_node_connect(&node), .number = session_count, .mode = mode };
	snprintf(opened->name, sizeof opened->name, "client %zu", session_count - 1);
	put_text(&body, "main");
	put_bytes(&body, (uint8_t[2 * WORD]){ 0 }, 2 * WORD);
	exchange(opened, DQLITE_REQUEST_OPEN);
	put_number(&body, opened->number, WORD);
	exchange(opened, DQLITE_REQUEST_SESSION);
	/* So a wait that never ends fails the test, before the node ends it. */
	set_wait(opened, 2 * PATIENCE_MILLISECONDS);
	return opened;
}

struct session *transaction(const char *sql)
{
	struct session *opened = session(ROW_LOCKS);
	run(opened, "BEGIN");
	run(opened, sql);
	return opened;
}

struct session *inner_transaction(const struct session *outer)
{
	struct session *opened = session(ROW_LOCKS);
	opened->outer = outer->number;
	set_mode(opened, ROW_LOCKS);
	run(opened, "BEGIN");
	return opened;
}

void hang_up(struct session *session)
{
	close(session->fd);
	session->fd = -1;
}

void sessions_begin(void)
{
	single_node_create(&node);
	assert(dqlite_node_set_limit(node.engine, "shared-commit", true) == 0);
	single_node_start(&node);
	observer = session(ROW_LOCKS);
	run(observer, "BEGIN; CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT NOT NULL DEFAULT ''); INSERT INTO t (id) VALUES (1), (2), (3), (4); COMMIT");
}

void sessions_end(void)
{
	while (session_count > 0) {
		hang_up(&sessions[--session_count]);
	}
	single_node_stop(&node);
}

/* Returns the type of the request. */
static uint8_t put_sql(const char *sql)
{
	put_number(&body, 0, WORD);
	put_text(&body, sql);
	return strncmp(sql, "SELECT", 6) == 0 || strstr(sql, "RETURNING") != NULL ? DQLITE_REQUEST_QUERY_SQL : DQLITE_REQUEST_EXEC_SQL;
}

void send_sql(struct session *session, const char *sql)
{
	send_body(session, put_sql(sql));
}

void send_with_parameters(struct session *session, const char *sql, const char *text, int64_t number)
{
	const uint8_t type = put_sql(sql);
	put_bytes(&body, (uint8_t[WORD]){ 2, SQLITE_TEXT, SQLITE_INTEGER }, WORD);
	put_text(&body, text);
	put_number(&body, (uint64_t)number, WORD);
	send_body(session, type);
}

void run(struct session *session, const char *sql)
{
	run_failing(session, sql, 0);
}

void run_failing(struct session *session, const char *sql, int failure)
{
	send_sql(session, sql);
	require_answer(session, failure, sql);
}

void query(struct session *session, const char *sql)
{
	put_sql(sql);
	send_body(session, DQLITE_REQUEST_QUERY_SQL);
	require_answer(session, 0, sql);
}

void expect_rows(struct session *session, const char *sql, const char *rows)
{
	query(session, sql);
	require(strcmp(session->text, rows) == 0, session, "\"%s\" from %s", rows, sql);
}

void expect_table(const char *rows)
{
	expect_rows(observer, "SELECT id || v FROM t", rows);
}

void expect_message(const struct session *session, const char *part)
{
	require(session->failure != 0 && strstr(session->text, part) != NULL, session, "a message with \"%s\"", part);
}

/* Returns a value of the list of connections, which lasts until the next call. */
static const char *listed(const struct session *session, size_t column)
{
	static struct row row;
	put_number(&body, 0, WORD);
	send_body(observer, DQLITE_REQUEST_CONNECTIONS);
	const struct response response = receive_response(observer->fd);
	assert(response.type == DQLITE_RESPONSE_ROWS);
	for (const uint8_t *at = begin_rows(response, &row); take_row(&at, &row);) {
		if (strcmp(row.values[CLIENT_COLUMN], session->name) == 0) {
			return row.values[column];
		}
	}
	return "gone";
}

static void await_listed(const struct session *session, size_t column, const char *value, const struct session *waiter)
{
	const uint64_t deadline = now_milliseconds() + PATIENCE_MILLISECONDS;
	for (const char *found; strcmp(found = listed(session, column), value) != 0; usleep(200)) {
		require(now_milliseconds() < deadline, session, "\"%s\" in the list of connections, which has \"%s\"", value, found);
		if (waiter != NULL && has_answer(waiter)) {
			struct session answered = *waiter;
			take_answer(&answered);
			require(false, &answered, "a wait");
		}
	}
}

void await_state(const struct session *session, const char *state)
{
	await_listed(session, STATE_COLUMN, state, strncmp(state, "waiting", 7) == 0 ? session : NULL);
}

void await_lock(const struct session *session, const char *lock)
{
	await_listed(session, LOCK_COLUMN, lock, NULL);
}

void await_waiters(const struct session *holder, unsigned count, const struct session *waiter)
{
	char text[16];
	snprintf(text, sizeof text, "%u", count);
	await_listed(holder, WAITERS_COLUMN, text, waiter);
}

static unsigned count_waiters(const struct session *holder)
{
	return (unsigned)atoi(listed(holder, WAITERS_COLUMN));
}

void send_blocked(struct session *session, const char *sql, const struct session *holder)
{
	const unsigned before = count_waiters(holder);
	send_sql(session, sql);
	await_waiters(holder, before + 1, session);
}

void send_impatient(struct session *session, const char *sql, const struct session *holder)
{
	const uint64_t deadline = now_milliseconds() + PATIENCE_MILLISECONDS;
	const unsigned before = count_waiters(holder);
	send_sql(session, sql);
	while (count_waiters(holder) == before && !has_answer(session)) {
		require(now_milliseconds() < deadline, session, "a wait or an answer");
	}
}

void send_queued(struct session *session, const char *sql)
{
	send_sql(session, sql);
	await_state(session, "waiting for lock");
}

void take_turn(void)
{
	run(observer, "BEGIN IMMEDIATE; ROLLBACK");
}

bool is_locked(int id)
{
	char sql[96];
	snprintf(sql, sizeof sql, "SELECT dqlite_lock_row('UPDATE', 'SKIP LOCKED', 't', %d)", id);
	run(observer, "BEGIN IMMEDIATE");
	run(observer, sql);
	const bool is_skipped = strcmp(observer->text, "0") == 0;
	run(observer, "ROLLBACK");
	return is_skipped;
}

void send_unread_query(struct session *session)
{
	send_sql(session, "SELECT * FROM (WITH RECURSIVE n (i) AS (VALUES (1) UNION ALL SELECT i + 1 FROM n LIMIT 2000) SELECT hex(zeroblob(2000)) FROM n)"
			  " WHERE dqlite_lock_key('KEY SHARE', '', 0)");
	await_state(session, "sending");
}
