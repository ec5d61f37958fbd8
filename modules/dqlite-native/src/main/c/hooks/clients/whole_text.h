#ifndef DQLITE4J_WHOLE_TEXT_H
#define DQLITE4J_WHOLE_TEXT_H

#include <sqlite3.h>
#include <stdint.h>

/*
 * Checks the current row, whose encoding begins with `types`. If a text contains U+0000, this ends the statement, undoes what it
 * has written, leaves a message in its connection and returns SQLITE_ERROR.
 */
int whole_text_check(sqlite3_stmt *stmt, const uint8_t *types, int columns);

#endif
