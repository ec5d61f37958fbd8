#include "json_containment.h"

#include "json_document.h"

enum { LARGEST_EXPONENT = 1000000000 };

struct search {
	sqlite3 *conn;
	struct document whole;
	struct document sought;
};

/* Its value is sign * 0.digits * 10^exponent. The digits begin with no zero, and may have a point among them. */
struct number {
	int sign;
	struct reader digits;
	int64_t exponent;
};

static int32_t take_code_unit(struct reader *r)
{
	int32_t unit = 0;
	for (int i = 0; i < 4; i++, r->at++) {
		unit = 16 * unit + (is_digit(*r->at) ? *r->at - '0' : ascii_lower(*r->at) - 'a' + 10);
	}
	return unit;
}

/* Returns -1 at the closing quote. */
static int32_t take_string_point(struct reader *r)
{
	static const char escapes[] = "\"\\/bfnrt";
	if (!take(r, '\\')) {
		return *r->at == '"' ? -1 : take_point(r);
	}
	if (!take(r, 'u')) {
		return "\"\\/\b\f\n\r\t"[strchr(escapes, *r->at++) - escapes];
	}
	const int32_t high = take_code_unit(r);
	struct reader rest = *r;
	const int32_t low = (high & 0xfc00) == 0xd800 && take(&rest, '\\') && take(&rest, 'u') ? take_code_unit(&rest) : 0;
	if ((low & 0xfc00) != 0xdc00) {
		return high;
	}
	*r = rest;
	return 0x10000 + ((high & 0x3ff) << 10 | (low & 0x3ff));
}

static bool strings_are_equal(struct reader a, struct reader b)
{
	/* Up to the first escape, the bytes decide. */
	for (a.at++, b.at++; *a.at != '\\' && *b.at != '\\'; a.at++, b.at++) {
		if (*a.at != *b.at || *a.at == '"') {
			return *a.at == *b.at;
		}
	}
	for (int32_t point = 0; point >= 0;) {
		point = take_string_point(&a);
		if (point != take_string_point(&b)) {
			return false;
		}
	}
	return true;
}

static struct number read_number(struct reader r)
{
	struct number n = { .sign = take(&r, '-') ? -1 : 1 };
	n.digits.at = r.at;
	n.exponent = take_digits(&r);
	take(&r, '.');
	take_digits(&r);
	n.digits.end = r.at;
	for (; take(&n.digits, '0'); take(&n.digits, '.')) {
		n.exponent--;
	}
	if (bytes_left(&n.digits) == 0) {
		return (struct number){ 0, n.digits, 0 };
	}
	if (take(&r, 'e') || take(&r, 'E')) {
		const bool is_negative = take_sign(&r) < 0;
		int64_t written = 0;
		while (is_digit(peek(&r))) {
			written = 10 * written + (*r.at++ - '0');
			written = written < LARGEST_EXPONENT ? written : LARGEST_EXPONENT;
		}
		n.exponent += is_negative ? -written : written;
	}
	return n;
}

static char take_digit_or_zero(struct reader *digits)
{
	take(digits, '.');
	return digits->at < digits->end ? *digits->at++ : '0';
}

static bool numbers_are_equal(struct number a, struct number b)
{
	bool equal = a.sign == b.sign && a.exponent == b.exponent;
	while (equal && bytes_left(&a.digits) + bytes_left(&b.digits) > 0) {
		equal = take_digit_or_zero(&a.digits) == take_digit_or_zero(&b.digits);
	}
	return equal;
}

/* Returns the last value of a key in an object, or 0. */
static int value_of(const struct document *d, int object, struct reader key)
{
	int value = 0;
	for (int i = object + 1; i < behind(d, object); i = behind(d, i + 1)) {
		value = strings_are_equal(text_from(d, i), key) ? i + 1 : value;
	}
	return value;
}

static bool contains(const struct search *s, int whole, int sought);

static bool has_item(const struct search *s, int array, int sought)
{
	for (int i = array + 1; i < behind(&s->whole, array) && !sqlite3_is_interrupted(s->conn); i = behind(&s->whole, i)) {
		if (contains(s, i, sought)) {
			return true;
		}
	}
	return false;
}

static bool has_items(const struct search *s, int array, int sought)
{
	for (int i = sought + 1; i < behind(&s->sought, sought); i = behind(&s->sought, i)) {
		if (!has_item(s, array, i)) {
			return false;
		}
	}
	return true;
}

static bool has_members(const struct search *s, int object, int sought)
{
	for (int i = sought + 1; i < behind(&s->sought, sought) && !sqlite3_is_interrupted(s->conn); i = behind(&s->sought, i + 1)) {
		const int value = value_of(&s->whole, object, text_from(&s->sought, i));
		/* A value need not be found if its key comes again. */
		if (value == 0 || (!contains(s, value, i + 1) && value_of(&s->sought, sought, text_from(&s->sought, i)) == i + 1)) {
			return false;
		}
	}
	return true;
}

/* It recurses as deep as the documents are nested, which json_read limits. */
static bool contains(const struct search *s, int whole, int sought)
{
	if (kind(&s->whole, whole) != kind(&s->sought, sought)) {
		return false;
	}
	switch (kind(&s->whole, whole)) {
	case '{':
		return has_members(s, whole, sought);
	case '[':
		return has_items(s, whole, sought);
	case '"':
		return strings_are_equal(text_from(&s->whole, whole), text_from(&s->sought, sought));
	case '0':
		return numbers_are_equal(read_number(text_from(&s->whole, whole)), read_number(text_from(&s->sought, sought)));
	default:
		return true;
	}
}

void sql_json_contains(sqlite3_context *context, sqlite3_value **arguments)
{
	struct search s;
	s.conn = sqlite3_context_db_handle(context);
	if (!read_document(&s.whole, context, arguments[0])) {
		return;
	}
	if (read_document(&s.sought, context, arguments[1])) {
		/* Only at the top, an array contains a scalar that is in no array. */
		const bool is_item = kind(&s.whole, 0) == '[' && kind(&s.sought, 0) != '[' && kind(&s.sought, 0) != '{';
		const bool found = is_item ? has_item(&s, 0, 0) : contains(&s, 0, 0);
		if (!call_is_interrupted(context)) {
			sqlite3_result_int(context, found);
		}
		free_document(&s.sought);
	}
	free_document(&s.whole);
}
