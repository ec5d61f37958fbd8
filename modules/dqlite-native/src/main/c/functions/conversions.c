#include "conversions.h"

#include <math.h>

#include "decimal_functions.h"
#include "json_syntax.h"
#include "time_functions.h"

/* The most characters that a double has as a text, since it may have an exponent */
enum { DOUBLE_LENGTH = 24 };

/* The size that refuses a bigint or a JSON number that a double would change */
enum { EXACT = -2 };

/* The same for a JSON number, unless it is SQLite's own text of that double */
enum { DOUBLE_TEXT = -3 };

enum { UUID_BYTES = 16, UUID_LENGTH = 36 };

/* Each function for a type sets the result of the call and returns NULL, or returns why the value is not valid. */
struct conversion {
	sqlite3_context *context;
	sqlite3_value *value;
	int kind;           /* SQLite's type of the value */
	struct reader text; /* empty unless the value is a text */
	int size;
	struct refusal refusal; /* one that mentions the size */
	char reason[96];
};

static const struct refusal not_a_boolean = { "22P02", "is not a boolean: use true or false" };
static const struct refusal not_a_uuid = { "22P02", "is not a UUID: write 32 hexadecimal digits in groups of 8-4-4-4-12" };
static const struct refusal not_json = { "22P02", "is not JSON: correct its syntax, and nest it at most 1000 deep" };
static const struct refusal not_an_integer = { "22P02", "is not an integer: write it like -1234" };
static const struct refusal not_a_double = { "22003", "is out of range for a double: use a column of the type DECIMAL_TEXT(p,s)" };

static const struct refusal rounded_json = {
	"22023", "is a JSON number that its column would round: declare the column as JSON_TEXT, or put the number into an object"
};

static const struct refusal not_an_operand = {
	"42883", "can't be calculated with as a number: calculate in the application or with date functions"
};

static const struct refusal *unchanged(const struct conversion *c)
{
	sqlite3_result_value(c->context, c->value);
	return NULL;
}

static const struct refusal *integer(const struct conversion *c, int64_t value)
{
	sqlite3_result_int64(c->context, value);
	return NULL;
}

static bool is_number(const struct conversion *c)
{
	return c->kind == SQLITE_INTEGER || c->kind == SQLITE_FLOAT;
}

static const struct refusal *to_boolean(struct conversion *c)
{
	static const struct {
		const char *word;
		int shortest;
		int value;
	} words[] = { { "true", 1, 1 },  { "yes", 1, 1 }, { "on", 2, 1 },  { "1", 1, 1 },
		      { "false", 1, 0 }, { "no", 1, 0 },  { "off", 2, 0 }, { "0", 1, 0 } };
	if (c->kind == SQLITE_INTEGER) {
		return (uint64_t)sqlite3_value_int64(c->value) <= 1 ? unchanged(c) : &not_a_boolean;
	}
	take_blanks(&c->text);
	for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
		struct reader rest = c->text;
		int length = 0;
		for (; words[i].word[length] != '\0' && ascii_lower(peek(&rest)) == words[i].word[length]; rest.at++) {
			length++;
		}
		if (length >= words[i].shortest && is_blank_to_end(&rest)) {
			return integer(c, words[i].value);
		}
	}
	return &not_a_boolean;
}

static const struct refusal *to_uuid(struct conversion *c)
{
	if (c->kind == SQLITE_BLOB && sqlite3_value_bytes(c->value) == UUID_BYTES) {
		return unchanged(c);
	}
	char uuid[UUID_LENGTH];
	char *end = uuid;
	const bool has_braces = take(&c->text, '{');
	for (int i = 0; i < 2 * UUID_BYTES; i++) {
		if (i > 0 && i % 4 == 0) {
			take(&c->text, '-');
		}
		if (i >= 8 && i <= 20 && i % 4 == 0) {
			*end++ = '-';
		}
		if (!is_hex_digit(peek(&c->text))) {
			return &not_a_uuid;
		}
		*end++ = ascii_lower(*c->text.at++);
	}
	if ((has_braces && !take(&c->text, '}')) || c->text.at != c->text.end) {
		return &not_a_uuid;
	}
	sqlite3_result_text(c->context, uuid, UUID_LENGTH, SQLITE_TRANSIENT);
	return NULL;
}

static int length_of_number(const struct conversion *c)
{
	struct decimal d;
	char text[DECIMAL_TEXT_SIZE];
	const double real = sqlite3_value_double(c->value);
	if (c->kind == SQLITE_INTEGER) {
		decimal_of_integer(&d, sqlite3_value_int64(c->value), 0);
	} else if (isfinite(real)) {
		decimal_of_double(&d, real);
	} else {
		return (int)strlen("Infinity") + (real < 0);
	}
	const int length = decimal_to_text(&d, text);
	return length < DOUBLE_LENGTH ? length : DOUBLE_LENGTH;
}

static const struct refusal *to_text(struct conversion *c)
{
	if (c->size <= 0 || (is_number(c) ? length_of_number(c) <= c->size : bytes_left(&c->text) <= (size_t)c->size)) {
		return unchanged(c);
	}
	struct reader rest = c->text;
	take_characters(&rest, c->size);
	const int kept = (int)(rest.at - c->text.at);
	while (take(&rest, ' ')) {
	}
	if (c->kind == SQLITE_TEXT && rest.at == rest.end) {
		sqlite3_result_text(c->context, c->text.at, kept, SQLITE_TRANSIENT);
		return NULL;
	}
	sqlite3_snprintf(sizeof c->reason, c->reason, "is longer than %d characters: shorten it or use a wider column", c->size);
	c->refusal = (struct refusal){ "22001", c->reason };
	return &c->refusal;
}

static bool is_integer_text(struct reader text)
{
	take_blanks(&text);
	take_sign(&text);
	return take_digits(&text) > 0 && is_blank_to_end(&text);
}

static const struct refusal *to_integer(struct conversion *c)
{
	const int bits = c->size == 16 || c->size == 32 ? c->size : 64;
	int64_t whole = 0;
	bool fits = true;
	if (c->kind == SQLITE_INTEGER) {
		whole = sqlite3_value_int64(c->value);
	} else if (c->kind == SQLITE_FLOAT) {
		const double real = sqlite3_value_double(c->value);
		fits = c->size == EXACT ? !may_be_overflow(real) : real >= -0x1p63 && real < 0x1p63;
		whole = fits ? (int64_t)rint(real) : 0;
	} else if (is_integer_text(c->text)) {
		struct decimal d;
		fits = decimal_of_text(&d, c->text.at, bytes_left(&c->text)) == DECIMAL_VALID && decimal_to_integer(&d, &whole);
	} else {
		return &not_an_integer;
	}
	if (fits && whole >> (bits - 1) == whole >> 63) {
		return integer(c, whole);
	}
	sqlite3_snprintf(sizeof c->reason, c->reason,
			 "is out of range for an integer of %d bits: use a smaller number or a wider type", bits);
	c->refusal = (struct refusal){ "22003", c->reason };
	return &c->refusal;
}

static const struct refusal *to_double(const struct conversion *c)
{
	if (is_number(c)) {
		sqlite3_result_double(c->context, sqlite3_value_double(c->value));
		return NULL;
	}
	struct decimal d;
	const enum decimal_syntax syntax = decimal_of_text(&d, c->text.at, bytes_left(&c->text));
	if (syntax != DECIMAL_VALID) {
		return syntax == DECIMAL_TOO_LONG ? &not_a_double : &not_a_number;
	}
	const double near = decimal_to_double(&d);
	if (isinf(near) || (near == 0 && d.length > 0)) {
		return &not_a_double;
	}
	sqlite3_result_double(c->context, near);
	return NULL;
}

/* SQLite's texts are not always the shortest or the nearest. It writes 17 digits, and the driver also asks for 16. */
static bool is_text_of_double(struct decimal *d)
{
	const double near = decimal_to_double(d);
	for (int digits = 16; digits <= 17; digits++) {
		char text[4 * DOUBLE_LENGTH];
		struct decimal written;
		sqlite3_snprintf(sizeof text, text, "%!.*g", digits, near);
		if (decimal_of_text(&written, text, strlen(text)) == DECIMAL_VALID && decimal_compare(&written, d) == 0) {
			return true;
		}
	}
	return false;
}

static const struct refusal *to_json(const struct conversion *c)
{
	if (!json_is_valid(c->text)) {
		return &not_json;
	}
	if (c->size != EXACT && c->size != DOUBLE_TEXT) {
		return unchanged(c);
	}
	struct decimal d;
	const enum decimal_syntax syntax = decimal_of_text(&d, c->text.at, bytes_left(&c->text));
	if (syntax == DECIMAL_NOT_A_NUMBER) {
		return unchanged(c);
	}
	int64_t whole;
	if (syntax == DECIMAL_VALID && decimal_to_integer(&d, &whole)) {
		return integer(c, whole);
	}
	const bool kept = syntax == DECIMAL_VALID && (decimal_survives_double(&d) || (c->size == DOUBLE_TEXT && is_text_of_double(&d)));
	return kept ? to_double(c) : &rounded_json;
}

static const struct refusal *convert(struct conversion *c, enum stored_type type)
{
	switch (type) {
	case TYPE_FIRST:
	case TYPE_LAST:
		return bound_of_time(c->context, c->text, type == TYPE_LAST) ? NULL : unchanged(c);
	case TYPE_BOOLEAN:
		return to_boolean(c);
	case TYPE_UUID:
		return to_uuid(c);
	case TYPE_JSON:
		return c->kind == SQLITE_TEXT ? to_json(c) : unchanged(c);
	case TYPE_TEXT:
		return to_text(c);
	case TYPE_INTEGER:
		return to_integer(c);
	case TYPE_DOUBLE:
		return to_double(c);
	case TYPE_NUMBER:
		return is_number(c) ? unchanged(c) : &not_an_operand;
	default:
		return convert_time(c->context, c->text, type, c->size);
	}
}

void sql_convert(sqlite3_context *context, sqlite3_value **arguments)
{
	static const char *const types[] = {
		[TYPE_DATE] = "date",       [TYPE_TIME] = "time",     [TYPE_TIMESTAMP] = "timestamp", [TYPE_WALL] = "wall",
		[TYPE_INSTANT] = "instant", [TYPE_UTC] = "utc",       [TYPE_FIRST] = "first",         [TYPE_LAST] = "last",
		[TYPE_BOOLEAN] = "boolean", [TYPE_UUID] = "uuid",     [TYPE_JSON] = "json",           [TYPE_TEXT] = "text",
		[TYPE_INTEGER] = "integer", [TYPE_DOUBLE] = "double", [TYPE_NUMBER] = "number",       NULL,
	};
	static const char empty[] = "";
	const int type = argument_option(context, arguments[1], types);
	const int kind = sqlite3_value_type(arguments[0]);
	const int size = argument_int(arguments[2]);
	struct reader text = { empty, empty };
	if (type < 0 || (kind == SQLITE_TEXT && !argument_text(context, arguments[0], &text)) ||
	    (size < 0 && convert_stored_time(context, text, (enum stored_type)type))) {
		return;
	}
	struct conversion c = { .context = context, .value = arguments[0], .kind = kind, .text = text, .size = size };
	const struct refusal *refusal = convert(&c, (enum stored_type)type);
	if (refusal != NULL && sqlite3_value_type(arguments[3]) != SQLITE_NULL) {
		refuse_value(context, *refusal, c.value, arguments[3]);
	} else if (refusal != NULL) {
		unchanged(&c);
	}
}
