#include "parsers/parsers.h"
#include "support/tests.h"

TEST(damaged_requests_do_no_harm)
{
	try_damaged_samples(&request_parser, 500, random);
}

TEST(empty_request_ends_its_connection_and_its_lock)
{
	enum { OPEN, EXEC_SQL, STATUS = 7, BEGIN_IMMEDIATE = 2 };
	const uint8_t steps[][8] = { { 0, OPEN }, { 0, EXEC_SQL, 1 }, { BEGIN_IMMEDIATE }, { 0, STATUS, 0 } };
	assert(request_parser.accepts((const uint8_t *)steps, 3 * sizeof *steps));
	assert(!request_parser.accepts((const uint8_t *)steps, sizeof steps));
}
