#ifndef DQLITE4J_ROW_RULES_H
#define DQLITE4J_ROW_RULES_H

/*
 * The rules of the row locks, here and in parking.c, lock_queue.c and shared_commit.c of hooks/commits. A failed assertion names its rule.
 *
 * 1. A transaction is parked exactly while it is in the list of its database. Apart from rules 11 and 12, it then runs no statement, and has neither
 *    changed pages nor a lock of SQLite in the main database. Its log and tables stay as they are, except that the claims of a statement end
 *    if that is given up.
 * 2. No two transactions have holds on one key that exclude each other. So a log can always be put back, whoever has committed since.
 * 3. A transaction is only parked if its log has all its changes. One that writes what can't be logged is never parked again, and does
 *    so only while nobody else is parked who has anything.
 * 4. The places of a log are in order: those of its savepoints, that of its statement, and its end. No hold begins behind the end.
 * 5. A key is odd. A set of keys always has a free slot, and growing loses no key that is held.
 * 6. The budget counts the log of each parked transaction once.
 * 7. Apart from rules 11 and 12, only the holder of the write lock runs a statement that is watched. Only that one is parked. A statement
 *    runs again only if it was refused or broken off before it had sent a row.
 * 8. Statements wait in the order of their arrival. None runs while a parked transaction has what it waits for, and one that needs the
 *    whole database runs only beside its family and those who have nothing. A transaction that has written a table which a parked stranger guards can only roll back.
 * 9. Pending commits have rising numbers, and the trace of each is kept until it is durable or lost. No answer leaves the node before the
 *    commits on which it depends are durable.
 * 10. A counter of IDs (given_ids.h) knows how many of its restarts may still be undone. Its ceiling does not fall while there is one.
 * 11. A parked transaction may run a query without the write lock (private_query.h). The pages that are changed for it stay in its cache,
 *    can't be committed, and are dropped when it ends.
 * 12. A detached transaction (detached.h) stays parked until its commit, and runs its other statements without the write lock. When it takes
 *    a table, nobody else has written, locked or guarded that.
 *
 * A release keeps an assertion if it costs next to nothing, no request can make it fail, and going on could commit a wrong row or index.
 * It ends the process, which loses only open transactions. The others are only in checked builds.
 */

#include "base/assertions.h"

#define ASSERT_LOCK_RULE(number, condition) ASSERT_RULE_OF("rows/rules.h", number, condition)
#define CHECK_LOCK_RULE(number, condition) CHECK_RULE_OF("rows/rules.h", number, condition)

#endif
