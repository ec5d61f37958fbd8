#include "decimal_sums.h"

#include "decimal_functions.h"

/* SQLite aligns its memory to eight bytes. */
typedef __int128 total __attribute__((aligned(8)));

/* The values are counted by scale, because a result has the largest scale of those that are still in the window. */
struct long_sum {
	struct decimal total;
	int64_t counts[DECIMAL_MOST_DIGITS + 1];
};

/* Short values have a total for each scale. Adding one then needs no multiplication, and can't overflow. */
struct sum {
	struct {
		total unscaled;
		int64_t count;
	} scales[DECIMAL_SHORT_DIGITS + 1];
	struct long_sum *others; /* or NULL */
};

/* Not inlined, so that the quick way needs no large stack frame. */
__attribute__((noinline)) static void change_long(sqlite3_context *context, struct sum *sum, sqlite3_value *value, int least_scale,
						  int sign)
{
	struct decimal d;
	if (!argument_decimal(context, value, least_scale, &d)) {
		return;
	}
	if (sum->others == NULL) {
		sum->others = sqlite3_malloc(sizeof *sum->others);
		if (sum->others == NULL) {
			sqlite3_result_error_nomem(context);
			return;
		}
		memset(sum->others, 0, sizeof *sum->others);
	}
	sum->others->counts[d.scale] += sign;
	(sign > 0 ? decimal_add : decimal_subtract)(&sum->others->total, &d);
}

static inline void change(sqlite3_context *context, int count, sqlite3_value **arguments, int sign)
{
	if (sqlite3_value_type(arguments[0]) == SQLITE_NULL) {
		return;
	}
	struct sum *sum = sqlite3_aggregate_context(context, sizeof *sum);
	const int least_scale = count > 1 ? argument_int(arguments[1]) : 0;
	struct short_decimal d;
	if (sum == NULL) {
		sqlite3_result_error_nomem(context);
	} else if (read_short_decimal(arguments[0], least_scale, &d)) {
		sum->scales[d.scale].unscaled += sign * (total)d.unscaled;
		sum->scales[d.scale > least_scale ? d.scale : least_scale].count += sign;
	} else {
		change_long(context, sum, arguments[0], least_scale, sign);
	}
}

void sum_add(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	change(context, count, arguments, 1);
}

void sum_remove(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	change(context, count, arguments, -1);
}

/* Returns the number of values. */
static int64_t add_up(const struct sum *sum, struct decimal *result)
{
	const int last_scale = sum->others != NULL ? DECIMAL_MOST_DIGITS : DECIMAL_SHORT_DIGITS;
	int64_t values = 0;
	int largest_scale = 0;
	if (sum->others != NULL) {
		decimal_copy(result, &sum->others->total);
	} else {
		decimal_of_integer(result, 0, 0);
	}
	for (int scale = 0; scale <= last_scale; scale++) {
		const bool is_short = scale <= DECIMAL_SHORT_DIGITS;
		const int64_t count = (is_short ? sum->scales[scale].count : 0) + (sum->others != NULL ? sum->others->counts[scale] : 0);
		values += count;
		largest_scale = count > 0 ? scale : largest_scale;
		if (is_short && sum->scales[scale].unscaled != 0) {
			struct decimal part;
			decimal_of_integer(&part, sum->scales[scale].unscaled, scale);
			decimal_add(result, &part);
		}
	}
	decimal_round(result, largest_scale, ROUND_TO_ZERO);
	return values;
}

static void answer(sqlite3_context *context, bool is_average)
{
	const struct sum *sum = sqlite3_aggregate_context(context, 0);
	struct decimal result;
	const int64_t values = sum != NULL ? add_up(sum, &result) : 0;
	if (values <= 0 || !result_is_in_range(context, &result)) {
		return;
	}
	if (is_average) {
		struct decimal divisor;
		decimal_of_integer(&divisor, values, 0);
		decimal_divide(&result, &divisor);
	}
	call_returns_decimal(context, &result);
}

static void release(sqlite3_context *context)
{
	const struct sum *sum = sqlite3_aggregate_context(context, 0);
	sqlite3_free(sum != NULL ? sum->others : NULL);
}

void sum_current(sqlite3_context *context)
{
	answer(context, false);
}

void average_current(sqlite3_context *context)
{
	answer(context, true);
}

void sum_last(sqlite3_context *context)
{
	sum_current(context);
	release(context);
}

void average_last(sqlite3_context *context)
{
	average_current(context);
	release(context);
}

/* The sum comes first, so that the functions above find it in the same context. */
struct variance {
	struct sum sum;
	struct decimal squares;
};

static void change_variance(sqlite3_context *context, int count, sqlite3_value **arguments, int sign)
{
	struct decimal d;
	struct decimal square;
	if (sqlite3_value_type(arguments[0]) == SQLITE_NULL ||
	    !argument_decimal(context, arguments[0], count > 1 ? argument_int(arguments[1]) : 0, &d)) {
		return;
	}
	decimal_copy(&square, &d);
	decimal_multiply(&square, &d);
	struct variance *variance = sqlite3_aggregate_context(context, sizeof *variance);
	if (variance == NULL) {
		sqlite3_result_error_nomem(context);
	} else if (result_is_in_range(context, &square)) {
		(sign > 0 ? decimal_add : decimal_subtract)(&variance->squares, &square);
		change(context, count, arguments, sign);
	}
}

static void variance_add(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	change_variance(context, count, arguments, 1);
}

static void variance_remove(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	change_variance(context, count, arguments, -1);
}

/* (n * sum of squares - square of sum) / (n * degrees of freedom). Only the division rounds, and zero has no scale. */
static void variance_current(sqlite3_context *context)
{
	struct variance *variance = sqlite3_aggregate_context(context, 0);
	struct decimal sum;
	const int64_t values = variance != NULL ? add_up(&variance->sum, &sum) : 0;
	const int64_t degrees = values - (intptr_t)sqlite3_user_data(context);
	if (degrees <= 0) {
		return;
	}
	struct decimal result;
	struct decimal operand;
	decimal_of_integer(&result, values, 0);
	decimal_multiply(&result, &variance->squares);
	decimal_round(&result, 2 * sum.scale, ROUND_TO_ZERO);
	decimal_copy(&operand, &sum);
	decimal_multiply(&operand, &sum);
	decimal_subtract(&result, &operand);
	if (result.length == 0) {
		result.scale = 0;
	} else {
		decimal_of_integer(&operand, (total)values * degrees, 0);
		decimal_divide(&result, &operand);
	}
	call_returns_decimal(context, &result);
}

static void variance_last(sqlite3_context *context)
{
	variance_current(context);
	release(context);
}

int decimal_variances_register(sqlite3 *conn, int flags)
{
	int rv = SQLITE_OK;
	for (intptr_t is_sample = 0; is_sample <= 1; is_sample++) {
		for (int arguments = 1; arguments <= 2 && rv == SQLITE_OK; arguments++) {
			rv = sqlite3_create_window_function(conn, is_sample ? "dqlite_var_samp" : "dqlite_var_pop", arguments, flags,
							    (void *)is_sample, variance_add, variance_last, variance_current,
							    variance_remove, NULL);
		}
	}
	return rv;
}
