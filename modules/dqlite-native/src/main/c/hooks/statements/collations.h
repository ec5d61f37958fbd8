#ifndef DQLITE4J_COLLATIONS_H
#define DQLITE4J_COLLATIONS_H

/* Gives a connection our collations, and tells the row locks and the traces of commits which texts each one takes for equal. */

#include <sqlite3.h>

int collations_register(sqlite3 *conn);

#endif
