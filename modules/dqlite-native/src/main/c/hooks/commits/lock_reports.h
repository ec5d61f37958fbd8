#ifndef DQLITE4J_LOCK_REPORTS_H
#define DQLITE4J_LOCK_REPORTS_H

/* Tells a client for what and for whom its statement has waited in the queue (lock_queue.h). */

#include <stdbool.h>

struct gateway;
struct handle;
struct leader;

/* Writes for which transaction a statement waits, in up to CLIENT_TEXT_SIZE bytes. Returns false unless that has row locks. */
bool lock_reports_describe(struct leader *waiter, char *text);

/* Answers a statement that has failed because of a parked transaction, or returns false. */
bool lock_reports_answer(struct gateway *g, struct handle *req, int status);

#endif
