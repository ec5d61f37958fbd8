#ifndef DQLITE4J_FUNCTION_CALLS_H
#define DQLITE4J_FUNCTION_CALLS_H

/* The arguments, results and errors of our SQL functions. What returns false or -1 has made the call fail. */

#include <limits.h>
#include <sqlite3.h>

#include "characters.h"
#include "decimal.h"

struct refusal {
	const char *state;
	const char *reason; /* what is wrong with the value, and the remedy */
};

/* The value is not NULL. */
static inline bool argument_text(sqlite3_context *context, sqlite3_value *value, struct reader *text)
{
	text->at = (const char *)sqlite3_value_text(value);
	if (text->at == NULL) {
		sqlite3_result_error_nomem(context);
		return false;
	}
	text->end = text->at + sqlite3_value_bytes(value);
	return true;
}

/* Also returns false, without a failure, for any value that is no text. */
static inline bool argument_if_text(sqlite3_context *context, sqlite3_value *value, struct reader *text)
{
	return sqlite3_value_type(value) == SQLITE_TEXT && argument_text(context, value, text);
}

/* A number that is too large becomes the nearest int. */
static inline int argument_int(sqlite3_value *value)
{
	const sqlite3_int64 number = sqlite3_value_int64(value);
	return number < INT_MIN ? INT_MIN : number > INT_MAX ? INT_MAX : (int)number;
}

/* Returns the position of a text among options that end with NULL, or -1 without a failure. */
static inline int position_of_option(struct reader text, const char *const *options)
{
	for (int i = 0; options[i] != NULL; i++) {
		struct reader rest = text;
		if (take_word(&rest, options[i]) && rest.at == rest.end) {
			return i;
		}
	}
	return -1;
}

void refuse_option(sqlite3_context *context, struct reader text);

/* The same for an argument, which must be one of them */
static inline int argument_option(sqlite3_context *context, sqlite3_value *value, const char *const *options)
{
	struct reader text;
	if (!argument_text(context, value, &text)) {
		return -1;
	}
	const int position = position_of_option(text, options);
	if (position < 0) {
		refuse_option(context, text);
	}
	return position;
}

/* Makes the call fail if its statement has been interrupted. */
bool call_is_interrupted(sqlite3_context *context);

/* Returns a copy of a text, behind which one more byte can be read. If that is 0, SQLite need not add one for the next function. */
static inline void call_returns_copy(sqlite3_context *context, struct reader text)
{
	sqlite3_result_text64(context, text.at, bytes_left(&text), SQLITE_TRANSIENT, *text.end == '\0' ? SQLITE_UTF8_ZT : SQLITE_UTF8);
}

/* These two free the text. */
void call_returns(sqlite3_context *context, sqlite3_str *text);
void call_fails(sqlite3_context *context, sqlite3_str *message);

/* Fail with "[state] The value ... of name reason". The name may be NULL, or an SQL NULL. */
void refuse_value(sqlite3_context *context, struct refusal refusal, sqlite3_value *value, sqlite3_value *name);
void refuse_decimal(sqlite3_context *context, struct refusal refusal, const struct decimal *value, sqlite3_value *name);
void refuse_text(sqlite3_context *context, struct refusal refusal, struct reader text, sqlite3_value *name);

#endif
