#ifndef DQLITE4J_STATEMENT_TEXT_H
#define DQLITE4J_STATEMENT_TEXT_H

/* Makes texts of clients fit for logs and lists. */

#include <stddef.h>

/* Copies a text as one line of valid UTF-8. It is cut to the size. */
void text_as_line(char *line, size_t size, const char *text);

/* The same for SQL, without its comments, and with a question mark for each string, number and BLOB. */
void text_without_values(char *line, size_t size, const char *sql);

#endif
