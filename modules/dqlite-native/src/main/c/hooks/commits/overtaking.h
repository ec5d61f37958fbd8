#ifndef DQLITE4J_OVERTAKING_H
#define DQLITE4J_OVERTAKING_H

/*
 * Decides whether a new transaction may begin before an earlier statement that waits for all open ones, such as a migration.
 * If none did, one long transaction would stop all writers. If all did, that statement would never find the database free.
 *
 *   the open transactions                        a new one that is usually short   one that is usually long
 *   are all younger than a moment                waits until they end or are long  waits
 *   include long ones, which have all overtaken  begins                            waits
 *   include a long one that came first           begins                            begins
 *
 * A transaction is usually long if one that began with the same statement has lately been open for longer than a moment.
 */

#include <stdbool.h>
#include <stdint.h>

struct leader;

enum { MOMENT_MILLISECONDS = 200 };

/* Of a database. Statements share the slots, which can only cause a needless wait. */
struct long_transactions {
	uint64_t ended_ns[UINT8_MAX + 1];
};

/* Of a transaction */
struct overtaking {
	bool has_overtaken; /* or has waited to do so */
	uint8_t slot;       /* of its first statement */
};

/* The rows of the table, in their order */
enum obstacle { ALL_ARE_YOUNG, LONG_ONE_HAS_OVERTAKEN, LONG_ONE_CAME_FIRST };

/* After the first statement of a transaction that stays open, and at the end of any */
void overtaking_opened(struct leader *leader);
void overtaking_ended(struct leader *leader);

enum obstacle overtaking_obstacle(const struct leader *open);

/* For a connection whose statement would begin a transaction, given the highest obstacle of the one that waits */
bool overtaking_is_allowed(const struct leader *leader, enum obstacle obstacle);

#endif
