#ifndef DQLITE4J_TEMPORARY_TABLES_H
#define DQLITE4J_TEMPORARY_TABLES_H

/* Temporary tables are in memory, and outlast the statements that fill them. Those of a connection may take statement-memory. */

#include <stdbool.h>

struct gateway;
struct handle;

/* Gives the temporary tables their limit, if the connection has any. Called after each statement. */
void temporary_tables_limit(struct gateway *g);

/* Answers the request if its statement may have failed because of the limit, and says whether it has. */
bool temporary_tables_report(struct gateway *g, struct handle *req, int status);

#endif
