#ifndef DQLITE4J_PRIVATE_QUERY_H
#define DQLITE4J_PRIVATE_QUERY_H

/*
 * Lets a long query of a transaction with changes run beside the other writers. It begins with the write lock, like any statement of such a
 * transaction (parking.h). If it takes long, or has more rows than fit one response, it is broken off before it has sent any. The
 * transaction is parked, and the query runs again as a reader: on a snapshot, to which the changes are put back in memory only.
 *
 * That snapshot must have all commits on which the changes rest, so the query first waits for those that are pending. Later commits
 * can't touch the keys of a parked transaction.
 */

#include <stdbool.h>
#include <stdint.h>

struct leader;

/* Of a statement, in their order. The parking moves it on after each run. */
enum query_place {
	QUERY_MAY_LEAVE,
	QUERY_LEAVES,     /* It has been broken off. */
	QUERY_IS_PRIVATE,
	QUERY_STAYS,      /* The changes could not be put back in memory, so it has the lock again. */
};

/* These say whether to break the statement of the holder off. Its own thread asks the first, after it has run for so long. */
bool private_query_breaks_off(struct leader *holder, uint64_t nanoseconds);
bool private_query_replaces_rows(struct leader *holder);

/* Whether a statement that has run must run again in another place */
bool private_query_is_misplaced(const struct leader *leader);

/* Moves such a statement, which has been reset. */
void private_query_move(struct leader *leader);

#endif
