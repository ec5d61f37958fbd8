#include "time_shortcuts.h"

#include "time_text.h"
#include "time_zones.h"

enum { TIME, ZONE, WANTED, TYPE };

enum { LONGEST_PATTERN = 64 };

enum field { YEAR, MONTH, DAY, HOUR, WEEK, QUARTER, MINUTE, SECOND, DOW, ISODOW, DOY, ISOYEAR };

static const char *const fields[] = {
	[YEAR] = "year",     [MONTH] = "month",   [DAY] = "day", [HOUR] = "hour",     [WEEK] = "week", [QUARTER] = "quarter",
	[MINUTE] = "minute", [SECOND] = "second", [DOW] = "dow", [ISODOW] = "isodow", [DOY] = "doy",   [ISOYEAR] = "isoyear",
	NULL,
};

/* The fields of to_char that are digits */
static const struct {
	char upper[5];
	char lower[5];
	enum field field;
	int digits;
} codes[] = {
	{ "YYYY", "yyyy", YEAR, 4 },    { "MM", "mm", MONTH, 2 },  { "DD", "dd", DAY, 2 },
	{ "HH24", "hh24", HOUR, 2 },    { "MI", "mi", MINUTE, 2 }, { "SS", "ss", SECOND, 2 },
	{ "IYYY", "iyyy", ISOYEAR, 4 }, { "IW", "iw", WEEK, 2 },   { "Q", "q", QUARTER, 1 },
};

struct local_time {
	struct zone zone; /* without entries for none */
	int64_t given;    /* the seconds of the text */
	int64_t wall;
	struct date date; /* of the wall time */
};

static int64_t remainder_of(int64_t number, int divisor)
{
	return (number % divisor + divisor) % divisor;
}

static bool read_time(sqlite3_context *context, sqlite3_value **arguments, bool is_in_zone, struct local_time *time)
{
	struct reader text;
	struct time_parts parts;
	time->zone = (struct zone){ 0 };
	if (!argument_if_text(context, arguments[TIME], &text) || time_parse(text, &parts) != TIME_VALID || !parts.has_date ||
	    parts.offset != 0 || (sqlite3_value_type(arguments[ZONE]) != SQLITE_NULL && !read_zone(context, arguments, ZONE, &time->zone))) {
		return false;
	}
	time->given = parts.wall.seconds;
	time->wall = time->given + (is_in_zone && time->zone.count > 0 ? offset_at(time->zone, time->given, false) : 0);
	time->date = date_of(time->wall);
	return time->date.year > 0 && time->date.year < 9999;
}

static int read_option(sqlite3_context *context, sqlite3_value *value, const char *const *options)
{
	struct reader text;
	return argument_if_text(context, value, &text) ? position_of_option(text, options) : -1;
}

/* The first day of 1970 was a Thursday. */
static int64_t days_since_monday(const struct local_time *time)
{
	return remainder_of((time->wall - time->date.second) / SECONDS_PER_DAY + 3, 7);
}

/* A week belongs to the year of its Thursday. */
static int64_t thursday(const struct local_time *time)
{
	return time->wall + (3 - days_since_monday(time)) * SECONDS_PER_DAY;
}

static int64_t day_of_year(int64_t seconds)
{
	return (seconds - first_day_of_year(year_of_second(seconds)) * SECONDS_PER_DAY) / SECONDS_PER_DAY + 1;
}

static int64_t value_of(const struct local_time *time, enum field field)
{
	switch (field) {
	case YEAR:
		return time->date.year;
	case QUARTER:
		return (time->date.month + 2) / 3;
	case MONTH:
		return time->date.month;
	case WEEK:
		return (day_of_year(thursday(time)) + 6) / 7;
	case DAY:
		return time->date.day;
	case HOUR:
		return time->date.second / 3600;
	case MINUTE:
		return time->date.second / 60 % 60;
	case SECOND:
		return time->date.second % 60;
	case DOW:
		return (days_since_monday(time) + 1) % 7;
	case ISODOW:
		return days_since_monday(time) + 1;
	case DOY:
		return day_of_year(time->wall);
	default:
		return year_of_second(thursday(time));
	}
}

void quick_field(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	const int field = read_option(context, arguments[WANTED], fields);
	struct local_time time;
	if (field >= 0 && field != SECOND && read_time(context, arguments, true, &time)) {
		sqlite3_result_int64(context, value_of(&time, (enum field)field));
	}
}

/* Writes the next field, which is no longer than its code. Returns its end, or NULL if the field is unknown. */
static char *put_field(char *to, struct reader *pattern, const struct local_time *time)
{
	for (size_t i = 0; i < sizeof codes / sizeof *codes; i++) {
		if (take_word(pattern, codes[i].upper) || take_word(pattern, codes[i].lower)) {
			uint32_t rest = (uint32_t)value_of(time, codes[i].field);
			for (int digit = codes[i].digits - 1; digit >= 0; digit--, rest /= 10) {
				to[digit] = (char)('0' + rest % 10);
			}
			/* DDD and SSSS are other fields. */
			return ascii_lower(peek(pattern)) == ascii_lower(pattern->at[-1]) ? NULL : to + codes[i].digits;
		}
	}
	if (!take_word(pattern, "Mon") || peek(pattern) == 't') {
		return NULL;
	}
	memcpy(to, &"JanFebMarAprMayJunJulAugSepOctNovDec"[3 * (time->date.month - 1)], 3);
	return to + 3;
}

void quick_format(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	struct reader pattern;
	struct local_time time;
	if (!argument_if_text(context, arguments[WANTED], &pattern) || bytes_left(&pattern) > LONGEST_PATTERN ||
	    !read_time(context, arguments, true, &time)) {
		return;
	}
	char text[LONGEST_PATTERN + 1];
	char *end = text;
	for (bool is_quoted = false; end != NULL && pattern.at < pattern.end;) {
		if (take(&pattern, '"')) {
			is_quoted = !is_quoted;
		} else if (!is_quoted && ascii_lower(*pattern.at) >= 'a' && ascii_lower(*pattern.at) <= 'z') {
			end = put_field(end, &pattern, &time);
		} else {
			*end++ = *pattern.at++;
		}
	}
	if (end != NULL) {
		*end = '\0';
		call_returns_copy(context, (struct reader){ text, end });
	}
}

/* Returns the wall time at which a day or a longer unit begins. */
static int64_t first_midnight(const struct local_time *time, enum field unit)
{
	const int64_t midnight = time->wall - time->date.second;
	if (unit == DAY || unit == WEEK) {
		return midnight - (unit == WEEK ? days_since_monday(time) * SECONDS_PER_DAY : 0);
	}
	const int64_t months = unit == YEAR ? 12 : unit == QUARTER ? 3 : 1;
	return seconds_of((struct date){ time->date.year, time->date.month - (time->date.month - 1) % months, 1, 0 });
}

void quick_truncate(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	enum { TIMESTAMP, INSTANT, DATE };
	static const char *const types[] = { [TIMESTAMP] = "timestamp", [INSTANT] = "instant", [DATE] = "date", NULL };
	const int unit = read_option(context, arguments[WANTED], fields);
	const int type = read_option(context, arguments[TYPE], types);
	struct local_time time;
	if (unit < 0 || unit > SECOND || type < 0 || !read_time(context, arguments, type == INSTANT, &time)) {
		return;
	}
	int64_t start;
	if (unit == HOUR || unit == MINUTE || unit == SECOND) {
		/* An instant is cut in UTC, so that an hour that the clocks repeat keeps its offset. */
		start = time.given - (unit != SECOND ? remainder_of(time.given, 60) : 0) - (unit == HOUR ? value_of(&time, MINUTE) * 60 : 0);
		start -= type == DATE && time.zone.count > 0 ? offset_at(time.zone, start, true) : 0;
	} else {
		start = first_midnight(&time, (enum field)unit);
		start -= time.zone.count > 0 ? offset_at(time.zone, start, true) : 0;
	}
	char text[TIMESTAMP_LENGTH + 2] = { [TIMESTAMP_LENGTH] = type != TIMESTAMP ? 'Z' : '\0' };
	if (time_format((struct moment){ start, 0 }, text)) {
		call_returns_copy(context, (struct reader){ text, text + TIMESTAMP_LENGTH + (type != TIMESTAMP) });
	}
}

void quick_date(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	struct local_time time;
	char text[TIMESTAMP_LENGTH];
	if (read_time(context, arguments, true, &time) && time_format((struct moment){ time.wall, 0 }, text)) {
		text[DATE_LENGTH] = '\0';
		call_returns_copy(context, (struct reader){ text, text + DATE_LENGTH });
	}
}

static bool read_stored_date(sqlite3_context *context, sqlite3_value *value, struct time_parts *parts)
{
	struct reader text;
	return argument_if_text(context, value, &text) && date_is_stored(text) && time_parse(text, parts) == TIME_VALID;
}

void quick_days(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	struct time_parts later;
	struct time_parts earlier;
	if (read_stored_date(context, arguments[0], &later) && read_stored_date(context, arguments[1], &earlier)) {
		sqlite3_result_int64(context, (later.wall.seconds - earlier.wall.seconds) / SECONDS_PER_DAY);
	}
}

void quick_has_zone(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	struct reader text;
	if (argument_if_text(context, arguments[TIME], &text) && time_looks_stored(text)) {
		sqlite3_result_int(context, bytes_left(&text) > TIMESTAMP_LENGTH);
	}
}
