#ifndef DQLITE4J_RANDOM_SQL_H
#define DQLITE4J_RANDOM_SQL_H

/* Draws the tables t0 to t3, which refer to each other, and statements for them. Values are few, so that they often meet. */

#include "support/random.h"

enum { TABLES = 4, SQL_SIZE = 8192 };

/* Writes a script. It also makes the tables audit and event. */
void random_schema(struct random *random, char sql[SQL_SIZE]);

/* Writes a script that gives one connection a temporary table, which a trigger fills. */
void random_temporary_trigger(struct random *random, char sql[SQL_SIZE]);

/* Writes a statement that changes rows, or one that controls a transaction. */
void random_statement(struct random *random, bool is_in_transaction, char sql[SQL_SIZE]);

#endif
