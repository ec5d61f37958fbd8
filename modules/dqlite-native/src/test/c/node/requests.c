/*
 * The requests that we have added to the protocol, on three connections to a single node. The node gets no request that could
 * give it another member. Statements and the names that are opened come from fixed lists.
 *
 * An input is a row of steps. A step is a word and a body. The bytes of the word are the connection, the request, the words of the
 * body, the version of the request, and two with the mark of the schema.
 */

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "single_node.h"
#include "src/protocol.h"

enum { CONNECTIONS = 3, MOST_STEPS = 40, INPUTS_OF_A_NODE = 300 };

static const uint8_t requests[] = {
	DQLITE_REQUEST_OPEN,    DQLITE_REQUEST_EXEC_SQL,    DQLITE_REQUEST_QUERY_SQL,      DQLITE_REQUEST_DUMP,
	DQLITE_REQUEST_COPY,    DQLITE_REQUEST_CONNECTIONS, DQLITE_REQUEST_END_CONNECTION, DQLITE_REQUEST_STATUS,
	DQLITE_REQUEST_RESERVE, DQLITE_REQUEST_INTRODUCE,   DQLITE_REQUEST_DATABASES,      DQLITE_REQUEST_READER,
	DQLITE_REQUEST_SESSION, DQLITE_REQUEST_FENCE,       DQLITE_REQUEST_OUTCOME,        DQLITE_REQUEST_PAGE,
};

static const char *const databases[] = { "main", "branch", "other" };

static const char *const statements[] = {
	"CREATE TABLE IF NOT EXISTS t (x)", "INSERT INTO t VALUES (1)", "BEGIN IMMEDIATE", "COMMIT", "ROLLBACK", "BEGIN", "SELECT count(*) FROM t",
};

#define PICK(list, number) (list)[(number) % (sizeof(list) / sizeof *(list))]

static struct single_node node;
static struct input body;

static void stop_node(void)
{
	single_node_stop(&node);
}

static void start_node(void)
{
	single_node_create(&node);
	assert(dqlite_node_set_busy_timeout(node.engine, 2) == 0);
	single_node_start(&node);
}

/* Sends `body`, and returns the type of the response. */
static int exchange(int fd, uint8_t type, const uint8_t version_and_mark[3])
{
	return send_request(fd, type, version_and_mark, &body) ? receive_response(fd).type : CLOSED;
}

static void set_body(uint8_t type, const uint8_t *bytes, size_t size)
{
	const uint8_t choice = size > 0 ? bytes[0] : 0;
	body.size = 0;
	if (type == DQLITE_REQUEST_OPEN || type == DQLITE_REQUEST_DUMP) {
		put_text(&body, PICK(databases, choice));
		put_bytes(&body, (uint8_t[2 * WORD]){ 0 }, 2 * WORD);
	} else if (type == DQLITE_REQUEST_EXEC_SQL || type == DQLITE_REQUEST_QUERY_SQL) {
		put_number(&body, 0, WORD);
		put_text(&body, PICK(statements, choice));
	} else {
		put_bytes(&body, bytes, size);
	}
}

/* When the clients are gone, another can write. The node may need a moment to notice that. */
static void require_service(void)
{
	const int fd = single_node_connect(&node);
	set_body(DQLITE_REQUEST_OPEN, NULL, 0);
	assert(exchange(fd, DQLITE_REQUEST_OPEN, NULL) == DQLITE_RESPONSE_DB);
	body.size = 0;
	put_number(&body, 0, WORD);
	put_text(&body, "BEGIN IMMEDIATE");
	for (int waited = 0; exchange(fd, DQLITE_REQUEST_EXEC_SQL, NULL) != DQLITE_RESPONSE_RESULT; waited++) {
		assert(waited < PATIENCE_MILLISECONDS / 4);
		usleep(1000);
	}
	close(fd);
}

static bool accepts_requests(const uint8_t *bytes, size_t size)
{
	static unsigned inputs;
	if (inputs == 0) {
		start_node();
		atexit(stop_node);
	}
	if (++inputs % INPUTS_OF_A_NODE == 0) {
		stop_node();
		start_node();
	}
	int connections[CONNECTIONS];
	for (int i = 0; i < CONNECTIONS; i++) {
		connections[i] = single_node_connect(&node);
	}
	bool is_accepted = true;
	for (size_t at = 0, steps = 0; at + WORD <= size && steps < MOST_STEPS; steps++) {
		const uint8_t *step = bytes + at;
		const size_t left = (size - at) / WORD - 1;
		const size_t length = (step[2] < left ? step[2] : left) * WORD;
		const uint8_t type = PICK(requests, step[1]);
		set_body(type, step + WORD, length);
		is_accepted &= exchange(PICK(connections, step[0]), type, step + 3) != CLOSED;
		at += WORD + length;
	}
	for (int i = 0; i < CONNECTIONS; i++) {
		close(connections[i]);
	}
	require_service();
	return is_accepted;
}

static void put_step(struct input *input, unsigned connection, uint8_t type)
{
	put_number(input, connection, 1);
	put_number(input, (size_t)((const uint8_t *)memchr(requests, type, sizeof requests) - requests), 1);
	put_number(input, body.size / WORD, 6);
	put_bytes(input, body.bytes, body.size);
	body.size = 0;
}

/* None of these ends a connection: the numbers of connections and sessions that they name are not in use. */
static void put_request(struct input *input, unsigned connection, struct random *random)
{
	const uint8_t type = one_in(random, 2) ? DQLITE_REQUEST_EXEC_SQL : PICK(requests, 1 + random_below(random, sizeof requests - 1));
	if (type == DQLITE_REQUEST_READER) {
		return;
	}
	if (type == DQLITE_REQUEST_COPY) {
		put_text(&body, PICK(databases, random_word(random)));
		put_text(&body, one_in(random, 2) ? "copy" : "other");
	} else if (type == DQLITE_REQUEST_PAGE) {
		put_text(&body, PICK(databases, random_word(random)));
		put_number(&body, random_below(random, 6), WORD);
	} else if (type == DQLITE_REQUEST_INTRODUCE) {
		put_text(&body, "an application");
		put_number(&body, one_in(random, 2), WORD);
	} else if (type == DQLITE_REQUEST_RESERVE) {
		put_number(&body, 1 + random_below(random, 2), WORD);
		put_number(&body, one_in(random, 2), WORD);
	} else {
		put_number(&body, type == DQLITE_REQUEST_SESSION ? 1 + connection : type < DQLITE_REQUEST_COPY ? random_below(random, 256) : 0, WORD);
		put_bytes(&body, (uint8_t[3 * WORD]){ 0 }, type == DQLITE_REQUEST_OUTCOME ? 3 * WORD : 0);
	}
	put_step(input, connection, type);
}

static void make_requests(struct input *input, struct random *random)
{
	body.size = 0;
	if (one_in(random, 3)) {
		put_text(&body, "reports");
		put_step(input, 0, DQLITE_REQUEST_READER);
	}
	for (unsigned i = 0; i < CONNECTIONS; i++) {
		put_number(&body, one_in(random, 4), WORD);
		put_step(input, i, DQLITE_REQUEST_OPEN);
	}
	for (uint32_t left = 1 + random_below(random, 12); left > 0; left--) {
		put_request(input, random_below(random, CONNECTIONS), random);
	}
}

const struct parser request_parser = { make_requests, accepts_requests };
