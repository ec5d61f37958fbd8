#ifndef DQLITE4J_FUNCTION_CALLS_H
#define DQLITE4J_FUNCTION_CALLS_H

/* The arguments, results and errors of our SQL functions. What returns false or -1 has made the call fail. */

#include <sqlite3.h>

#include "characters.h"
#include "decimal.h"

struct refusal {
	const char *state;
	const char *reason; /* what is wrong with the value, and the remedy */
};

/* The value is not NULL. */
bool argument_text(sqlite3_context *context, sqlite3_value *value, struct reader *text);

/* A number that is too large becomes the nearest int. */
int argument_int(sqlite3_value *value);

/* Returns the position of a text among options that end with NULL. */
int argument_option(sqlite3_context *context, sqlite3_value *value, const char *const *options);

/* Makes the call fail if its statement has been interrupted. */
bool call_is_interrupted(sqlite3_context *context);

/* These two free the text. */
void call_returns(sqlite3_context *context, sqlite3_str *text);
void call_fails(sqlite3_context *context, sqlite3_str *message);

/* Fail with "[state] The value ... of name reason". The name may be NULL, or an SQL NULL. */
void refuse_value(sqlite3_context *context, struct refusal refusal, sqlite3_value *value, sqlite3_value *name);
void refuse_decimal(sqlite3_context *context, struct refusal refusal, const struct decimal *value, sqlite3_value *name);
void refuse_text(sqlite3_context *context, struct refusal refusal, struct reader text, sqlite3_value *name);

#endif
