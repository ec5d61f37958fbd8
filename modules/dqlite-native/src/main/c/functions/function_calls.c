#include "function_calls.h"

#include <math.h>

enum { SHOWN_CHARACTERS = 40 };

static const struct refusal unknown_option = { "22023", "is not an option of this function: leave its calls to the driver" };

void refuse_option(sqlite3_context *context, struct reader text)
{
	refuse_text(context, unknown_option, text, NULL);
}

bool call_is_interrupted(sqlite3_context *context)
{
	if (!sqlite3_is_interrupted(sqlite3_context_db_handle(context))) {
		return false;
	}
	sqlite3_result_error(context, "interrupted", -1);
	sqlite3_result_error_code(context, SQLITE_INTERRUPT);
	return true;
}

static bool is_complete(sqlite3_context *context, sqlite3_str *text)
{
	if (sqlite3_str_errcode(text) == SQLITE_TOOBIG) {
		sqlite3_result_error_toobig(context);
	} else if (sqlite3_str_errcode(text) != SQLITE_OK) {
		sqlite3_result_error_nomem(context);
	}
	return sqlite3_str_errcode(text) == SQLITE_OK;
}

void call_returns(sqlite3_context *context, sqlite3_str *text)
{
	const int length = sqlite3_str_length(text);
	if (is_complete(context, text)) {
		sqlite3_result_text(context, length > 0 ? sqlite3_str_value(text) : "", length, SQLITE_TRANSIENT);
	}
	sqlite3_free(sqlite3_str_finish(text));
}

void call_fails(sqlite3_context *context, sqlite3_str *message)
{
	if (is_complete(context, message)) {
		sqlite3_result_error(context, sqlite3_str_value(message), -1);
	}
	sqlite3_free(sqlite3_str_finish(message));
}

static void refuse(sqlite3_context *context, struct refusal refusal, struct reader value, const char *quote, sqlite3_value *name)
{
	/* A character has up to four bytes, unless the text is invalid. */
	struct reader shown = { value.at, value.at + strnlen(value.at, 4 * SHOWN_CHARACTERS) };
	take_characters(&shown, SHOWN_CHARACTERS);
	sqlite3_str *message = sqlite3_str_new(NULL);
	sqlite3_str_appendf(message, "[%s] The value %s%.*s%s%s", refusal.state, quote, (int)(shown.at - value.at), value.at,
			    shown.at < value.end ? "..." : "", quote);
	if (name != NULL && sqlite3_value_type(name) != SQLITE_NULL) {
		sqlite3_str_appendf(message, " of %s", sqlite3_value_text(name));
	}
	sqlite3_str_appendf(message, " %s", refusal.reason);
	call_fails(context, message);
}

static void refuse_plain(sqlite3_context *context, struct refusal refusal, const char *value, sqlite3_value *name)
{
	refuse(context, refusal, (struct reader){ value, value + strlen(value) }, "", name);
}

void refuse_text(sqlite3_context *context, struct refusal refusal, struct reader text, sqlite3_value *name)
{
	refuse(context, refusal, text, "'", name);
}

void refuse_decimal(sqlite3_context *context, struct refusal refusal, const struct decimal *value, sqlite3_value *name)
{
	char text[DECIMAL_TEXT_SIZE];
	decimal_to_text(value, text);
	refuse_plain(context, refusal, text, name);
}

void refuse_value(sqlite3_context *context, struct refusal refusal, sqlite3_value *value, sqlite3_value *name)
{
	char shown[SHOWN_CHARACTERS];
	struct reader text;
	struct decimal number;
	switch (sqlite3_value_type(value)) {
	case SQLITE_TEXT:
		if (argument_text(context, value, &text)) {
			refuse_text(context, refusal, text, name);
		}
		break;
	case SQLITE_FLOAT:
		if (isfinite(sqlite3_value_double(value))) {
			decimal_of_double(&number, sqlite3_value_double(value));
			refuse_decimal(context, refusal, &number, name);
		} else {
			refuse_plain(context, refusal, sqlite3_value_double(value) < 0 ? "-Infinity" : "Infinity", name);
		}
		break;
	case SQLITE_INTEGER:
		refuse_plain(context, refusal, sqlite3_snprintf(sizeof shown, shown, "%lld", sqlite3_value_int64(value)), name);
		break;
	default:
		sqlite3_snprintf(sizeof shown, shown, "(a blob of %d bytes)", sqlite3_value_bytes(value));
		refuse_plain(context, refusal, shown, name);
	}
}
