#ifndef DQLITE4J_STATEMENT_TEXT_H
#define DQLITE4J_STATEMENT_TEXT_H

/* Looks at the texts of clients, and makes them fit for logs and lists. */

#include <stdbool.h>
#include <stddef.h>

/* Whether SQL begins with a keyword, after spaces. */
bool text_begins_with(const char *sql, const char *keyword);

/* Copies a text as one line of valid UTF-8. It is cut to the size. */
void text_as_line(char *line, size_t size, const char *text);

/* The same for SQL, without its comments, and with a question mark for each string, number and BLOB. */
void text_without_values(char *line, size_t size, const char *sql);

#endif
