#include "double_aggregates.h"

#include <math.h>

#include "decimal_functions.h"

/* A queue. Its values are those from first to before end. */
struct doubles {
	double *values;
	size_t first;
	size_t end;
	size_t capacity;
};

struct moments {
	double count;
	double sum;
	double deviations; /* the sum of their squares */
};

/* A value can't be taken out of rounded sums. So a window keeps its values, and adds them up again after one has left. */
struct variance {
	struct moments moments;
	struct doubles frame;
	bool is_stale;
};

struct percentile {
	struct doubles group;
	double fraction;
};

/* Returns false for NULL, or if the call has failed. */
static bool argument_double(sqlite3_context *context, sqlite3_value *value, double *number)
{
	const int type = sqlite3_value_type(value);
	if (type == SQLITE_INTEGER || type == SQLITE_FLOAT) {
		*number = sqlite3_value_double(value);
		return true;
	}
	struct decimal d;
	if (type == SQLITE_NULL || !argument_decimal(context, value, 0, &d)) {
		return false;
	}
	*number = decimal_to_double(&d);
	return true;
}

static void refuse_result(sqlite3_context *context)
{
	sqlite3_result_error(context, "[22003] A variance or percentile is out of range for a double: leave out infinite and huge values", -1);
}

static bool append(struct doubles *queue, double value)
{
	if (queue->first > queue->capacity / 2) {
		queue->end -= queue->first;
		memmove(queue->values, queue->values + queue->first, queue->end * sizeof value);
		queue->first = 0;
	}
	if (queue->end == queue->capacity) {
		const size_t capacity = queue->capacity + queue->capacity / 4 + 16;
		double *values = sqlite3_realloc64(queue->values, capacity * sizeof value);
		if (values == NULL) {
			return false;
		}
		queue->values = values;
		queue->capacity = capacity;
	}
	queue->values[queue->end++] = value;
	return true;
}

/* The method of Youngs and Cramer. PostgreSQL uses it too, so the last digits agree. */
static void include(struct moments *m, double value)
{
	const double earlier = m->count++;
	m->sum += value;
	if (earlier > 0) {
		const double distance = value * m->count - m->sum;
		m->deviations += distance * distance / (m->count * earlier);
	}
}

static void variance_add(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	double value;
	if (!argument_double(context, arguments[0], &value)) {
		return;
	}
	struct variance *variance = sqlite3_aggregate_context(context, sizeof *variance);
	if (variance == NULL || (count > 1 && !append(&variance->frame, value))) {
		sqlite3_result_error_nomem(context);
	} else {
		include(&variance->moments, value);
	}
}

static void variance_remove(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	struct variance *variance = sqlite3_aggregate_context(context, 0);
	if (variance != NULL && sqlite3_value_type(arguments[0]) != SQLITE_NULL && variance->frame.first < variance->frame.end) {
		variance->frame.first++;
		variance->is_stale = true;
	}
}

static void variance_current(sqlite3_context *context)
{
	struct variance *variance = sqlite3_aggregate_context(context, 0);
	if (variance == NULL) {
		return;
	}
	struct moments *m = &variance->moments;
	if (variance->is_stale) {
		*m = (struct moments){ 0 };
		for (size_t i = variance->frame.first; i < variance->frame.end; i++) {
			include(m, variance->frame.values[i]);
		}
		variance->is_stale = false;
	}
	const double degrees = m->count - (sqlite3_user_data(context) != NULL ? 1 : 0);
	if (!isfinite(m->sum) || !isfinite(m->deviations)) {
		refuse_result(context);
	} else if (degrees > 0) {
		sqlite3_result_double(context, m->deviations / degrees);
	}
}

static void variance_last(sqlite3_context *context)
{
	variance_current(context);
	const struct variance *variance = sqlite3_aggregate_context(context, 0);
	sqlite3_free(variance != NULL ? variance->frame.values : NULL);
}

static void percentile_add(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	static const struct refusal bad_fraction = { "22003", "is not between 0 and 1: write the 95th percentile as 0.95" };
	static const struct refusal other_fraction = { "22023", "is a second fraction for one percentile: use the same for all rows" };
	(void)count;
	double fraction;
	double value;
	if (!argument_double(context, arguments[1], &fraction)) {
		return;
	}
	struct percentile *percentile = sqlite3_aggregate_context(context, sizeof *percentile);
	if (percentile == NULL) {
		sqlite3_result_error_nomem(context);
	} else if (!(fraction >= 0 && fraction <= 1)) {
		refuse_value(context, bad_fraction, arguments[1], NULL);
	} else if (percentile->group.end > 0 && fraction != percentile->fraction) {
		refuse_value(context, other_fraction, arguments[1], NULL);
	} else if (argument_double(context, arguments[0], &value)) {
		percentile->fraction = fraction;
		if (!append(&percentile->group, value)) {
			sqlite3_result_error_nomem(context);
		}
	}
}

/* A byte of an unsigned integer that sorts like the double */
static uint8_t sorting_byte(double value, int shift)
{
	uint64_t bits;
	memcpy(&bits, &value, sizeof bits);
	return (uint8_t)((signbit(value) ? ~bits : bits | UINT64_C(1) << 63) >> shift);
}

/*
 * Returns the value that sorting would put at an index, in linear time for any input. Each round learns one more of its bytes,
 * and moves the values that share it to the front.
 */
static double value_at(double *values, size_t count, size_t index)
{
	for (int shift = 56; shift >= 0 && count > 1; shift -= 8) {
		size_t counts[UINT8_MAX + 1] = { 0 };
		for (size_t i = 0; i < count; i++) {
			counts[sorting_byte(values[i], shift)]++;
		}
		int byte = 0;
		for (; index >= counts[byte]; byte++) {
			index -= counts[byte];
		}
		count = 0;
		for (size_t i = 0; count < counts[byte]; i++) {
			const double value = values[i];
			if (sorting_byte(value, shift) == byte) {
				values[i] = values[count];
				values[count++] = value;
			}
		}
	}
	return values[0];
}

static void percentile_last(sqlite3_context *context)
{
	const struct percentile *percentile = sqlite3_aggregate_context(context, 0);
	if (percentile == NULL || percentile->group.end == 0) {
		return;
	}
	const struct doubles *group = &percentile->group;
	const double position = percentile->fraction * (double)(group->end - 1);
	const size_t index = (size_t)position;
	double result = value_at(group->values, group->end, index);
	if (position > (double)index) {
		result += (position - (double)index) * (value_at(group->values, group->end, index + 1) - result);
	}
	sqlite3_free(group->values);
	if (isnan(result)) {
		refuse_result(context);
	} else {
		sqlite3_result_double(context, result);
	}
}

/* Only the form with a second argument keeps its values, so only that is a window function. */
static int register_variance(sqlite3 *conn, const char *name, int flags, intptr_t is_sample)
{
	const int rv = sqlite3_create_function(conn, name, 1, flags, (void *)is_sample, NULL, variance_add, variance_last);
	return rv != SQLITE_OK ? rv
			       : sqlite3_create_window_function(conn, name, 2, flags, (void *)is_sample, variance_add, variance_last,
								variance_current, variance_remove, NULL);
}

int double_aggregates_register(sqlite3 *conn, int flags)
{
	int rv = sqlite3_create_function(conn, "dqlite_percentile", 2, flags, NULL, NULL, percentile_add, percentile_last);
	rv = rv == SQLITE_OK ? register_variance(conn, "dqlite_double_var_pop", flags, false) : rv;
	return rv == SQLITE_OK ? register_variance(conn, "dqlite_double_var_samp", flags, true) : rv;
}
