#include "text_functions.h"

#include "function_calls.h"
#include "letter_case.h"

enum { MOST_LISTED_SPELLINGS = 512 };

enum spellings_part { ALL_SPELLINGS, FIRST_SPELLING, LAST_SPELLING };

static const struct refusal long_escape = { "22025", "is not an escape character: give one character or none" };

static const struct refusal open_escape = {
	"22025", "is a LIKE pattern that ends with its escape character: double that character or remove it"
};

/* Returns the end of what it has written: at most four bytes. */
static char *put_point(char *to, int32_t point)
{
	if (point < 0x80 || point >= STRAY_BYTE) {
		*to++ = (char)(point & 0xff);
		return to;
	}
	int more = point >= 0x10000 ? 3 : point >= 0x800 ? 2 : 1;
	*to++ = (char)((0xff80 >> more & 0xff) | point >> 6 * more);
	while (more-- > 0) {
		*to++ = (char)(0x80 | (point >> 6 * more & 0x3f));
	}
	return to;
}

static void append_point(sqlite3_str *text, int32_t point)
{
	char bytes[4];
	sqlite3_str_append(text, bytes, (int)(put_point(bytes, point) - bytes));
}

static void change_case(sqlite3_context *context, sqlite3_value *value, enum letter_case to)
{
	struct reader text;
	if (!argument_text(context, value, &text)) {
		return;
	}
	/* At worst, letters of two bytes get three. */
	char *changed = sqlite3_malloc64(bytes_left(&text) + bytes_left(&text) / 2 + 1);
	if (changed == NULL) {
		sqlite3_result_error_nomem(context);
		return;
	}
	char *end = changed;
	while (text.at < text.end) {
		end = put_point(end, letter_in_case(take_point(&text), to));
	}
	sqlite3_result_text64(context, changed, (sqlite3_uint64)(end - changed), sqlite3_free, SQLITE_UTF8);
}

void sql_lower(sqlite3_context *context, sqlite3_value **arguments)
{
	change_case(context, arguments[0], LOWER_CASE);
}

void sql_upper(sqlite3_context *context, sqlite3_value **arguments)
{
	change_case(context, arguments[0], UPPER_CASE);
}

/* A code point is in a class if an odd number of its bounds are not above it. */
static bool is_in_class(const unsigned char *bounds, int count, int32_t point)
{
	int low = 0;
	for (int high = count; low < high;) {
		const int middle = (low + high) / 2;
		const unsigned char *bound = bounds + 3 * middle;
		if (point < (bound[0] << 16 | bound[1] << 8 | bound[2])) {
			high = middle;
		} else {
			low = middle + 1;
		}
	}
	return low % 2 == 1;
}

void sql_initcap(sqlite3_context *context, sqlite3_value **arguments)
{
	struct reader text;
	if (!argument_text(context, arguments[0], &text)) {
		return;
	}
	const unsigned char *bounds = sqlite3_value_type(arguments[1]) == SQLITE_BLOB ? sqlite3_value_blob(arguments[1]) : NULL;
	const int count = bounds != NULL ? sqlite3_value_bytes(arguments[1]) / 3 : 0;
	sqlite3 *conn = sqlite3_context_db_handle(context);
	sqlite3_str *changed = sqlite3_str_new(conn);
	for (bool in_word = false; text.at < text.end && !sqlite3_is_interrupted(conn);) {
		const int32_t point = letter_in_case(take_point(&text), in_word ? LOWER_CASE : UPPER_CASE);
		append_point(changed, point);
		in_word = is_in_class(bounds, count, point);
	}
	call_returns(context, changed);
	call_is_interrupted(context);
}

void sql_reverse(sqlite3_context *context, sqlite3_value **arguments)
{
	struct reader text;
	if (!argument_text(context, arguments[0], &text)) {
		return;
	}
	const size_t length = bytes_left(&text);
	char *reversed = sqlite3_malloc64(length + 1);
	if (reversed == NULL) {
		sqlite3_result_error_nomem(context);
		return;
	}
	while (text.at < text.end) {
		const char *character = text.at;
		take_point(&text);
		memcpy(reversed + bytes_left(&text), character, (size_t)(text.at - character));
	}
	sqlite3_result_text64(context, reversed, length, sqlite3_free, SQLITE_UTF8);
}

/* Stops counting above the limit. A long text takes a while, so this and the next function end at an interrupt. */
static int count_spellings(sqlite3 *conn, struct reader text, enum letter_case folded)
{
	int count = 1;
	while (text.at < text.end && !sqlite3_is_interrupted(conn)) {
		count *= letter_spellings(take_point(&text), folded).count;
		count = count > MOST_LISTED_SPELLINGS ? MOST_LISTED_SPELLINGS + 1 : count;
	}
	return count;
}

static void append_json_spelling(sqlite3 *conn, sqlite3_str *json, struct reader text, enum letter_case folded, int index, int count)
{
	sqlite3_str_appendall(json, index > 0 ? ",\"" : "\"");
	for (int period = count; text.at < text.end && !sqlite3_is_interrupted(conn);) {
		const struct letter_spellings choice = letter_spellings(take_point(&text), folded);
		period /= choice.count;
		const int32_t point = choice.points[index / period % choice.count];
		if (point < ' ' || point == '"' || point == '\\') {
			sqlite3_str_appendf(json, "\\u%04x", point);
		} else {
			append_point(json, point);
		}
	}
	sqlite3_str_appendall(json, "\"");
}

static void spell(sqlite3_context *context, sqlite3_value **arguments, enum spellings_part part)
{
	static const char *const functions[] = { [LOWER_CASE] = "lower", [UPPER_CASE] = "upper", NULL };
	const int option = argument_option(context, arguments[1], functions);
	struct reader text;
	if (option < 0 || !argument_text(context, arguments[0], &text)) {
		return;
	}
	const enum letter_case folded = (enum letter_case)option;
	sqlite3 *conn = sqlite3_context_db_handle(context);
	const int count = count_spellings(conn, text, folded);
	const bool are_listed = count <= MOST_LISTED_SPELLINGS;
	if (part == ALL_SPELLINGS) {
		sqlite3_str *json = sqlite3_str_new(conn);
		sqlite3_str_appendall(json, "[");
		for (int i = 0; are_listed && i < count && sqlite3_str_errcode(json) == SQLITE_OK; i++) {
			append_json_spelling(conn, json, text, folded, i, count);
		}
		sqlite3_str_appendall(json, "]");
		call_returns(context, json);
	} else if (!are_listed) {
		sqlite3_str *bound = sqlite3_str_new(conn);
		while (text.at < text.end && !sqlite3_is_interrupted(conn)) {
			const struct letter_spellings choice = letter_spellings(take_point(&text), folded);
			append_point(bound, choice.points[part == FIRST_SPELLING ? 0 : choice.count - 1]);
		}
		call_returns(context, bound);
	}
	call_is_interrupted(context);
}

void sql_spellings(sqlite3_context *context, sqlite3_value **arguments)
{
	spell(context, arguments, ALL_SPELLINGS);
}

void sql_first_spelling(sqlite3_context *context, sqlite3_value **arguments)
{
	spell(context, arguments, FIRST_SPELLING);
}

void sql_last_spelling(sqlite3_context *context, sqlite3_value **arguments)
{
	spell(context, arguments, LAST_SPELLING);
}

void sql_glob(sqlite3_context *context, sqlite3_value **arguments)
{
	struct reader pattern;
	struct reader escapes;
	if (!argument_text(context, arguments[0], &pattern) || !argument_text(context, arguments[1], &escapes)) {
		return;
	}
	struct reader rest = escapes;
	const int32_t escape = rest.at < rest.end ? take_point(&rest) : -1;
	if (rest.at < rest.end) {
		refuse_text(context, long_escape, escapes, NULL);
		return;
	}
	sqlite3_str *glob = sqlite3_str_new(sqlite3_context_db_handle(context));
	for (rest = pattern; rest.at < rest.end;) {
		int32_t point = take_point(&rest);
		const bool is_escaped = point == escape;
		if (is_escaped && rest.at == rest.end) {
			sqlite3_free(sqlite3_str_finish(glob));
			refuse_text(context, open_escape, pattern, NULL);
			return;
		}
		point = is_escaped ? take_point(&rest) : point;
		if (!is_escaped && (point == '%' || point == '_')) {
			append_point(glob, point == '%' ? '*' : '?');
		} else if (point == '*' || point == '?' || point == '[') {
			sqlite3_str_appendf(glob, "[%c]", point);
		} else {
			append_point(glob, point);
		}
	}
	call_returns(context, glob);
}
