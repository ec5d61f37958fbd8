#include <string.h>

#include "parsers/parsers.h"
#include "support/tests.h"

/* Places in the lists of requests.c */
enum { OPEN, EXEC_SQL, COPY = 4, STATUS = 7, BEGIN_IMMEDIATE = 2 };

TEST(damaged_requests_do_no_harm)
{
	try_damaged_samples(&request_parser, 500, random);
}

TEST(empty_request_ends_its_connection_and_its_lock)
{
	const uint8_t steps[][8] = { { 0, OPEN }, { 0, EXEC_SQL, 1 }, { BEGIN_IMMEDIATE }, { 0, STATUS, 0 } };
	assert(request_parser.accepts((const uint8_t *)steps, 3 * sizeof *steps));
	assert(!request_parser.accepts((const uint8_t *)steps, sizeof steps));
}

static void copy(const char *source, const char *target)
{
	static struct input input;
	input.size = 0;
	put_number(&input, COPY << 8 | 255 << 16, 8);
	put_text(&input, source);
	put_text(&input, target);
	assert(request_parser.accepts(input.bytes, input.size));
}

TEST(node_outlives_a_copy_with_any_name)
{
	const char *const names[] = { "", ":memory:", "main-wal", "main-journal", "-wal", "file:main?mode=memory", "../main" };
	for (size_t i = 0; i < COUNT_OF(names); i++) {
		copy("main", names[i]);
		copy(names[i], "main");
	}
	char name[600] = "";
	for (size_t length = 500; length < sizeof name; length += length < 520 ? 1 : 70) {
		copy("main", memset(name, 'n', length));
	}
}
