#ifndef DQLITE4J_TEMPORARY_TABLES_H
#define DQLITE4J_TEMPORARY_TABLES_H

/*
 * Temporary tables outlast the statements that fill them. SQLite itself keeps them within the limit of their file (temporary_files.h).
 * It could not take back rows that it has committed in its cache, and finds no room for later.
 */

#include <stdbool.h>

struct gateway;
struct handle;

/* Gives the temporary tables their limit, or frees their file if the connection has dropped them all. Called after each statement. */
void temporary_tables_limit(struct gateway *g);

/* Answers the request if its statement may have failed because of the limit, and says whether it has. */
bool temporary_tables_report(struct gateway *g, struct handle *req, int status);

#endif
