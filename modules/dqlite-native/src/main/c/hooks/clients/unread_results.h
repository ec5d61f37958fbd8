#ifndef DQLITE4J_UNREAD_RESULTS_H
#define DQLITE4J_UNREAD_RESULTS_H

/* Ends connections whose clients do not read what they have asked for. */

#include <stdbool.h>

#include "src/conn.h"

/* Lets a write that waits for the client fail, so that its statement can end. */
void connection_hang_up(struct conn *c);

/* Whether a statement waits until the client has read a part of its result. */
bool connection_has_unread_result(const struct conn *c);

#endif
