#include "private_query.h"

#include "src/gateway.h"

#define MILLISECONDS(n) ((uint64_t)(n) * 1000 * 1000)

/* What a query loses by running again. One for which nobody waits gets a moment, so that most of those never do. */
#define WHILE_WANTED MILLISECONDS(20)

/* Leaving puts the changes back once for the query, and once more for the next statement. */
enum { PUT_BACKS = 2 };

static bool is_wanted(const struct leader *holder)
{
	return holder->db->lock.last_wanted_ns != 0;
}

static bool leaves(struct leader *holder)
{
	struct parking *parking = &holder->parking;
	if (parking->query == QUERY_MAY_LEAVE && parking->stage == STATEMENT_RUNS && parking_is_logged(holder) && !parking->is_exclusive &&
	    !parking->has_sent_rows && btree_rows_runs_plain_query(holder->exec->stmt)) {
		parking->query = QUERY_LEAVES;
	}
	return parking->query == QUERY_LEAVES;
}

/* One that guards its tables keeps others out for a moment anyway. */
bool private_query_breaks_off(struct leader *holder, uint64_t nanoseconds)
{
	const uint64_t longest = is_wanted(holder) && !parking_guards_tables(holder) ? WHILE_WANTED : MILLISECONDS(MOMENT_MILLISECONDS);
	return nanoseconds > longest && nanoseconds > PUT_BACKS * parking_time_to_put_back(holder) && leaves(holder);
}

/* Nobody knows how long the rest will take, and after these rows it is too late. */
bool private_query_replaces_rows(struct leader *holder)
{
	return holder->db->active_leader == holder && (is_wanted(holder) || PUT_BACKS * parking_time_to_put_back(holder) < WHILE_WANTED) &&
	       leaves(holder);
}

bool private_query_is_misplaced(const struct leader *leader)
{
	const struct parking *parking = &leader->parking;
	return parking->query == QUERY_LEAVES || (parking->query == QUERY_IS_PRIVATE && parking->loss != SQLITE_OK);
}

void private_query_move(struct leader *leader)
{
	struct parking *parking = &leader->parking;
	row_writer_end_statement(&parking->rows);
	parking->query = parking->query == QUERY_LEAVES && parking_leave_lock(leader) ? QUERY_IS_PRIVATE : QUERY_STAYS;
	parking->loss = SQLITE_OK;
	parking->lacks_pages = false;
	((struct gateway *)leader->data)->client.backlog.is_known = false;
}
