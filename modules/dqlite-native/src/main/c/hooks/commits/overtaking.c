#include "overtaking.h"

#include <string.h>
#include <uv.h>

#include "base/checksum.h"
#include "hooks/statements/statement_text.h"
#include "src/gateway.h"

enum { LATELY_MILLISECONDS = 60 * 1000 };

static bool is_within(uint64_t milliseconds, uint64_t since_ns)
{
	return since_ns != 0 && milliseconds_since(since_ns) < milliseconds;
}

static uint8_t slot_of_statement(const struct leader *leader)
{
	char statement[CLIENT_STATEMENT_SIZE];
	client_statement(leader->data, statement);
	return (uint8_t)checksum_of(statement, strlen(statement), 0);
}

void overtaking_opened(struct leader *leader)
{
	leader->parking.overtaking.slot = slot_of_statement(leader);
}

void overtaking_ended(struct leader *leader)
{
	struct parking *parking = &leader->parking;
	if (parking->is_open && !is_within(MOMENT_MILLISECONDS, parking->opened_ns)) {
		leader->db->long_transactions.ended_ns[parking->overtaking.slot] = uv_hrtime();
	}
	parking->overtaking = (struct overtaking){ 0 };
}

enum obstacle overtaking_obstacle(const struct leader *open)
{
	if (is_within(MOMENT_MILLISECONDS, open->parking.opened_ns)) {
		return ALL_ARE_YOUNG;
	}
	return open->parking.overtaking.has_overtaken ? LONG_ONE_HAS_OVERTAKEN : LONG_ONE_CAME_FIRST;
}

/* A statement in auto-commit mode leaves nothing open. */
static bool is_usually_long(const struct leader *leader)
{
	const struct client *client = &((const struct gateway *)leader->data)->client;
	return (client->in_transaction || text_begins_with(client->statement, "BEGIN")) &&
	       is_within(LATELY_MILLISECONDS, leader->db->long_transactions.ended_ns[slot_of_statement(leader)]);
}

bool overtaking_is_allowed(const struct leader *leader, enum obstacle obstacle)
{
	return obstacle == LONG_ONE_CAME_FIRST || (obstacle == LONG_ONE_HAS_OVERTAKEN && !is_usually_long(leader));
}
