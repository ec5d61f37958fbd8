#ifndef DQLITE4J_CLIENT_CLOCK_H
#define DQLITE4J_CLIENT_CLOCK_H

/*
 * Takes what a client tells for functions/session_functions.h: the time of its transaction, and perhaps a new zone. The request has no
 * response, so it costs no round trip. A connection reads it only after its last statement has ended.
 */

#include "functions/session_functions.h"

struct cursor;

void client_tells_clock(struct told_by_client *told, struct cursor *request);

void client_forgets_zone(struct told_by_client *told);

#endif
