#include "decimal_functions.h"

#include <float.h>
#include <math.h>

/* Up to this power of ten, and down to its inverse, a double has all its digits. */
enum { DOUBLE_EXPONENT = 307 };

enum { NO_SCALE = -1 };

enum storage { AS_TEXT, AS_EXACT_NUMBER, AS_NEAR_NUMBER };

const struct refusal not_a_number = { "22P02", "is not a number: write it like -1234.56" };

static const struct refusal too_long = {
	"22003", "has more than 1000 digits before or after the point: round it or use a smaller number"
};

static const struct refusal not_kept = {
	"22003", "has more than the 15 digits that its column keeps: round it or declare the column as DECIMAL_TEXT(p,s)"
};

static enum decimal_syntax read_value(sqlite3_value *value, struct decimal *d)
{
	const char *text;
	switch (sqlite3_value_type(value)) {
	case SQLITE_INTEGER:
		decimal_of_integer(d, sqlite3_value_int64(value), 0);
		return DECIMAL_VALID;
	case SQLITE_FLOAT:
		if (!isfinite(sqlite3_value_double(value))) {
			return DECIMAL_TOO_LONG;
		}
		decimal_of_double(d, sqlite3_value_double(value));
		return DECIMAL_VALID;
	case SQLITE_TEXT:
		text = (const char *)sqlite3_value_text(value);
		return text != NULL ? decimal_of_text(d, text, (size_t)sqlite3_value_bytes(value)) : DECIMAL_NOT_A_NUMBER;
	default:
		return DECIMAL_NOT_A_NUMBER;
	}
}

static bool read_named(sqlite3_context *context, sqlite3_value *value, sqlite3_value *name, struct decimal *d)
{
	const enum decimal_syntax syntax = read_value(value, d);
	if (syntax != DECIMAL_VALID) {
		refuse_value(context, syntax == DECIMAL_TOO_LONG ? too_long : not_a_number, value, name);
	}
	return syntax == DECIMAL_VALID;
}

bool result_is_in_range(sqlite3_context *context, const struct decimal *d)
{
	if (!decimal_is_in_range(d)) {
		refuse_decimal(context, too_long, d, NULL);
		return false;
	}
	return true;
}

/* Any number of digits beyond the limit has the effect of the first one. */
static bool round_in_range(sqlite3_context *context, struct decimal *d, int digits, enum rounding mode)
{
	const int most = DECIMAL_MOST_DIGITS + 1;
	decimal_round(d, digits > most ? most : digits < -most ? -most : digits, mode);
	return result_is_in_range(context, d);
}

bool argument_decimal(sqlite3_context *context, sqlite3_value *value, int least_scale, struct decimal *d)
{
	return read_named(context, value, NULL, d) &&
	       (least_scale <= d->scale || round_in_range(context, d, least_scale, ROUND_TO_ZERO));
}

void call_returns_decimal(sqlite3_context *context, const struct decimal *d)
{
	char text[DECIMAL_TEXT_SIZE];
	if (result_is_in_range(context, d)) {
		call_returns_copy(context, (struct reader){ text, text + decimal_to_text(d, text) });
	}
}

bool read_short_decimal(sqlite3_value *value, int least_scale, struct short_decimal *d)
{
	const int type = sqlite3_value_type(value);
	if (least_scale > DECIMAL_SHORT_DIGITS) {
		return false;
	}
	if (type == SQLITE_FLOAT) {
		return short_decimal_of_double(d, sqlite3_value_double(value), least_scale);
	}
	if (type == SQLITE_INTEGER) {
		*d = (struct short_decimal){ sqlite3_value_int64(value), 0 };
		return true;
	}
	const char *text = type == SQLITE_TEXT ? (const char *)sqlite3_value_text(value) : NULL;
	return text != NULL && short_decimal_of_text(d, text, (size_t)sqlite3_value_bytes(value));
}

/* Reads a number, and its least scale behind it. */
static inline bool read_short_operand(sqlite3_value **arguments, struct short_decimal *d)
{
	const int least_scale = argument_int(arguments[1]);
	return read_short_decimal(arguments[0], least_scale, d) && short_decimal_pad(d, least_scale);
}

/* Most operands and results fit a machine word. Returns false if the call needs calculate(). */
static inline bool calculate_short(sqlite3_context *context, sqlite3_value **arguments,
				   bool (*operation)(struct short_decimal *, struct short_decimal))
{
	struct short_decimal a;
	struct short_decimal b;
	if (!read_short_operand(arguments, &a) || !read_short_operand(arguments + 2, &b) || !operation(&a, b)) {
		return false;
	}
	char text[SHORT_DECIMAL_TEXT_SIZE];
	call_returns_copy(context, (struct reader){ short_decimal_to_text(a, text), text + sizeof text - 1 });
	return true;
}

void sql_decimal(sqlite3_context *context, sqlite3_value **arguments)
{
	struct decimal d;
	if (argument_decimal(context, arguments[0], argument_int(arguments[1]), &d)) {
		call_returns_decimal(context, &d);
	}
}

static void calculate(sqlite3_context *context, sqlite3_value **arguments, void (*operation)(struct decimal *, struct decimal *))
{
	struct decimal a;
	struct decimal b;
	const bool divides = operation == decimal_divide || operation == decimal_modulo;
	if (argument_decimal(context, arguments[0], argument_int(arguments[1]), &a) &&
	    argument_decimal(context, arguments[2], argument_int(arguments[3]), &b) && !(divides && b.length == 0)) {
		operation(&a, &b);
		call_returns_decimal(context, &a);
	}
}

void sql_add(sqlite3_context *context, sqlite3_value **arguments)
{
	if (!calculate_short(context, arguments, short_decimal_add)) {
		calculate(context, arguments, decimal_add);
	}
}

void sql_subtract(sqlite3_context *context, sqlite3_value **arguments)
{
	if (!calculate_short(context, arguments, short_decimal_subtract)) {
		calculate(context, arguments, decimal_subtract);
	}
}

void sql_multiply(sqlite3_context *context, sqlite3_value **arguments)
{
	if (!calculate_short(context, arguments, short_decimal_multiply)) {
		calculate(context, arguments, decimal_multiply);
	}
}

void sql_divide(sqlite3_context *context, sqlite3_value **arguments)
{
	calculate(context, arguments, decimal_divide);
}

void sql_modulo(sqlite3_context *context, sqlite3_value **arguments)
{
	calculate(context, arguments, decimal_modulo);
}

void sql_round(sqlite3_context *context, sqlite3_value **arguments)
{
	static const char *const modes[] = {
		[ROUND_NEAREST] = "nearest", [ROUND_FLOOR] = "floor", [ROUND_CEILING] = "ceiling", [ROUND_TO_ZERO] = "zero", NULL
	};
	struct decimal d;
	const int mode = read_named(context, arguments[0], NULL, &d) ? argument_option(context, arguments[2], modes) : -1;
	if (mode >= 0 && round_in_range(context, &d, argument_int(arguments[1]), (enum rounding)mode)) {
		call_returns_decimal(context, &d);
	}
}

static void round_to_double_digits(struct decimal *d, enum rounding mode)
{
	decimal_round(d, DECIMAL_DOUBLE_DIGITS - decimal_magnitude(d), mode);
}

static double neighbour(const struct decimal *d, enum rounding mode)
{
	struct decimal rounded;
	decimal_copy(&rounded, d);
	round_to_double_digits(&rounded, mode);
	return decimal_to_double(&rounded);
}

/* For a positive number that is no integer of 64 bits */
static double comparable_double(struct decimal *d)
{
	double near = decimal_to_double(d);
	if (decimal_significant_digits(d) > DECIMAL_DOUBLE_DIGITS) {
		near = fmax(near, nextafter(neighbour(d, ROUND_FLOOR), INFINITY));
		near = fmin(near, nextafter(neighbour(d, ROUND_CEILING), -INFINITY));
		if (near >= 1e15 && near < 0x1p52 && near == floor(near)) {
			/* A column also holds the whole numbers of 16 digits. */
			decimal_round(d, 0, ROUND_FLOOR);
			near = nextafter(near, near == decimal_to_double(d) ? INFINITY : 0);
		}
	}
	return fmax(DBL_TRUE_MIN, fmin(near, DBL_MAX));
}

void sql_number(sqlite3_context *context, sqlite3_value **arguments)
{
	struct decimal d;
	int64_t whole;
	if (!read_named(context, arguments[0], NULL, &d)) {
		return;
	}
	if (decimal_to_integer(&d, &whole)) {
		sqlite3_result_int64(context, whole);
		return;
	}
	const double sign = d.negative ? -1 : 1;
	d.negative = false;
	sqlite3_result_double(context, sign * comparable_double(&d));
}

/* Returns false if a numeric column would change the number. */
static bool fit_to_number(struct decimal *d, enum storage storage, bool keeps_scale)
{
	int64_t whole;
	if (storage == AS_NEAR_NUMBER && !decimal_to_integer(d, &whole) && decimal_significant_digits(d) > DECIMAL_DOUBLE_DIGITS) {
		const int scale = d->scale;
		round_to_double_digits(d, ROUND_NEAREST);
		if (keeps_scale) {
			decimal_round(d, scale, ROUND_TO_ZERO);
		} else if (d->scale > 0) {
			/* A carry may have added a digit. */
			round_to_double_digits(d, ROUND_TO_ZERO);
		}
	}
	if (decimal_to_integer(d, &whole)) {
		/* With a fraction, SQLite would go through a double. */
		decimal_round(d, decimal_magnitude(d) > DECIMAL_DOUBLE_DIGITS ? 0 : d->scale, ROUND_TO_ZERO);
		return true;
	}
	const int exponent = decimal_magnitude(d) - 1;
	return decimal_significant_digits(d) <= DECIMAL_DOUBLE_DIGITS && exponent >= -DOUBLE_EXPONENT && exponent <= DOUBLE_EXPONENT;
}

void sql_fit(sqlite3_context *context, sqlite3_value **arguments)
{
	static const char *const storages[] = { [AS_TEXT] = "text", [AS_EXACT_NUMBER] = "exact", [AS_NEAR_NUMBER] = "near", NULL };
	const int precision = argument_int(arguments[1]);
	const int scale = argument_int(arguments[2]);
	sqlite3_value *name = arguments[4];
	struct decimal given;
	const int storage = read_named(context, arguments[0], name, &given) ? argument_option(context, arguments[3], storages) : -1;
	if (storage < 0) {
		return;
	}
	struct decimal fitted;
	decimal_copy(&fitted, &given);
	if (scale != NO_SCALE && !round_in_range(context, &fitted, scale, ROUND_NEAREST)) {
		return;
	}
	const long long before = (long long)precision - (scale != NO_SCALE ? scale : 0);
	if (precision > 0 && fitted.length > 0 && decimal_magnitude(&fitted) > before) {
		char reason[128];
		sqlite3_snprintf(sizeof reason, reason,
				 "has more than %lld digits before the point: use a smaller number or a wider column", before);
		refuse_decimal(context, (struct refusal){ "22003", reason }, &given, name);
	} else if (storage != AS_TEXT && !fit_to_number(&fitted, (enum storage)storage, scale != NO_SCALE)) {
		refuse_decimal(context, not_kept, &given, name);
	} else {
		call_returns_decimal(context, &fitted);
	}
}

void sql_divisor(sqlite3_context *context, sqlite3_value **arguments)
{
	struct decimal d;
	const bool is_zero = sqlite3_value_type(arguments[0]) == SQLITE_FLOAT
				     ? sqlite3_value_double(arguments[0]) == 0
				     : read_value(arguments[0], &d) == DECIMAL_VALID && d.length == 0;
	if (is_zero) {
		sqlite3_result_error(context, "[22012] division by zero", -1);
	} else {
		sqlite3_result_value(context, arguments[0]);
	}
}

void sql_root(sqlite3_context *context, sqlite3_value **arguments)
{
	struct decimal d;
	if (read_named(context, arguments[0], NULL, &d) && !d.negative) {
		decimal_root(&d);
		call_returns_decimal(context, &d);
	}
}

/* After an overflow, SQLite calculates with the operands as doubles. Their rounding can leave the result just below 2^63. */
bool may_be_overflow(double result)
{
	return fabs(result) >= 0x1p63 - 0x1p12;
}

void sql_bigint(sqlite3_context *context, sqlite3_value **arguments)
{
	static const struct refusal overflow = { "22003", "of a calculation is out of range for bigint. Cast an operand to numeric" };
	if (sqlite3_value_type(arguments[0]) == SQLITE_FLOAT && may_be_overflow(sqlite3_value_double(arguments[0]))) {
		refuse_value(context, overflow, arguments[0], NULL);
	} else {
		sqlite3_result_value(context, arguments[0]);
	}
}

int decimal_collation(void *unused, int length_a, const void *a, int length_b, const void *b)
{
	(void)unused;
	struct short_decimal x;
	struct short_decimal y;
	if (short_decimal_of_text(&x, a, (size_t)length_a) && short_decimal_of_text(&y, b, (size_t)length_b) && short_decimal_align(&x, &y)) {
		return (x.unscaled > y.unscaled) - (x.unscaled < y.unscaled);
	}
	struct decimal first;
	struct decimal second;
	const bool is_first_number = length_a > 0 && decimal_of_text(&first, a, (size_t)length_a) == DECIMAL_VALID;
	const bool is_second_number = length_b > 0 && decimal_of_text(&second, b, (size_t)length_b) == DECIMAL_VALID;
	if (is_first_number || is_second_number) {
		return is_first_number && is_second_number ? decimal_compare(&first, &second) : is_second_number - is_first_number;
	}
	const int common = length_a < length_b ? length_a : length_b;
	const int order = common > 0 ? memcmp(a, b, (size_t)common) : 0;
	return order != 0 ? order : length_a - length_b;
}
