#include "time_functions.h"

#include "time_text.h"
#include "time_zones.h"

enum { ZONE_ARGUMENT = 1 };

static const struct refusal not_a_time = {
	"22007", "is not a date or time of this type: write it like 2026-11-21, 14:30:00 or 2026-11-21 14:30:00+01:00"
};

static const struct refusal out_of_range = {
	"22008", "has a field that is out of range: give a date and time that exist, in the years 0000 to 9999"
};

static const struct refusal not_a_zone = { "22023", "is not the table of a time zone: leave the calls of this function to the driver" };

/* There is no 24:00, so a time of day at the end of the day is rounded down. */
static struct moment round_fraction(struct moment moment, int digits, bool stays_in_day)
{
	if (digits < 0 || digits >= 9) {
		return moment;
	}
	int unit = NANOS_PER_SECOND;
	while (digits-- > 0) {
		unit /= 10;
	}
	const int nanos = (moment.nanos + unit / 2) / unit * unit;
	if (nanos < NANOS_PER_SECOND) {
		return (struct moment){ moment.seconds, nanos };
	}
	const bool ends_day = (moment.seconds + 1) % SECONDS_PER_DAY == 0;
	return stays_in_day && ends_day ? (struct moment){ moment.seconds, nanos - unit } : (struct moment){ moment.seconds + 1, 0 };
}

/* Returns a part of a timestamp with a Z behind it. */
static void return_text(sqlite3_context *context, const char timestamp[TIMESTAMP_LENGTH], int start, int length)
{
	char text[TIMESTAMP_LENGTH + 2];
	memcpy(text, timestamp, TIMESTAMP_LENGTH);
	text[TIMESTAMP_LENGTH] = 'Z';
	text[start + length] = '\0';
	call_returns_copy(context, (struct reader){ text + start, text + start + length });
}

/* Returns a part of the text of an instant, unless its year is out of range. */
static bool return_part(sqlite3_context *context, struct moment moment, int start, int length)
{
	char text[TIMESTAMP_LENGTH];
	if (!time_format(moment, text)) {
		return false;
	}
	return_text(context, text, start, length);
	return true;
}

bool convert_stored_time(sqlite3_context *context, struct reader text, enum stored_type type)
{
	const bool has_z = bytes_left(&text) > TIMESTAMP_LENGTH;
	char timestamp[TIMESTAMP_LENGTH];
	const bool is_part = type == TYPE_WALL || type == TYPE_UTC || type == TYPE_TIMESTAMP || type == TYPE_DATE || (type == TYPE_INSTANT && has_z);
	if (!is_part || !time_spell_stored(text.at, (int)bytes_left(&text), timestamp)) {
		return false;
	}
	const bool keeps_z = has_z && (type == TYPE_TIMESTAMP || type == TYPE_INSTANT);
	return_text(context, timestamp, 0, type == TYPE_DATE ? DATE_LENGTH : TIMESTAMP_LENGTH + keeps_z);
	return true;
}

const struct refusal *convert_time(sqlite3_context *context, struct reader text, enum stored_type type, int digits)
{
	struct time_parts parts;
	const enum time_syntax syntax = time_parse(text, &parts);
	if (syntax != TIME_VALID) {
		return syntax == TIME_MALFORMED ? &not_a_time : &out_of_range;
	}
	if (!parts.has_date && type != TYPE_TIME) {
		return &not_a_time;
	}
	if (!parts.has_date && parts.has_offset) {
		sqlite3_result_text(context, text.at, (int)bytes_left(&text), SQLITE_TRANSIENT);
		return NULL;
	}
	struct moment moment = type == TYPE_DATE ? parts.wall : round_fraction(parts.wall, digits, type == TYPE_TIME);
	moment.seconds -= type == TYPE_INSTANT || type == TYPE_UTC ? parts.offset : 0;
	const bool has_z = type == TYPE_INSTANT || (type == TYPE_TIMESTAMP && parts.has_z);
	const int length = type == TYPE_DATE ? DATE_LENGTH : type == TYPE_TIME ? TIME_LENGTH : TIMESTAMP_LENGTH + has_z;
	const int start = type == TYPE_TIME ? DATE_LENGTH + 1 : 0;
	if (parts.is_stored && moment.nanos == parts.wall.nanos) {
		return_text(context, text.at, start, length);
		return NULL;
	}
	return return_part(context, moment, start, length) ? NULL : &out_of_range;
}

static bool has_stored_form(struct reader text)
{
	static const char form[] = "0000-00-00 00:00:00.000000000";
	if (bytes_left(&text) != TIME_LENGTH && bytes_left(&text) != TIMESTAMP_LENGTH) {
		return false;
	}
	for (const char *expected = form + TIMESTAMP_LENGTH - bytes_left(&text); *expected != '\0'; expected++, text.at++) {
		if (*expected == '0' ? !is_digit(*text.at) : *text.at != *expected) {
			return false;
		}
	}
	return true;
}

bool bound_of_time(sqlite3_context *context, struct reader text, bool is_last)
{
	if (!has_stored_form(text)) {
		return false;
	}
	char bound[TIMESTAMP_LENGTH + 1];
	int length = (int)bytes_left(&text);
	memcpy(bound, text.at, bytes_left(&text));
	/* A time of day keeps its colon, or it would be a number. */
	const int shortest = length == TIME_LENGTH ? 5 : 0;
	if (is_last) {
		bound[length++] = 'Z';
	}
	while (length > shortest && strchr("0:. ", bound[length - 1]) != NULL) {
		length--;
	}
	sqlite3_result_text(context, bound, length, SQLITE_TRANSIENT);
	return true;
}

void return_instant(sqlite3_context *context, int64_t micros)
{
	return_part(context, (struct moment){ micros / MICROS_PER_SECOND, (int)(micros % MICROS_PER_SECOND) * 1000 }, 0, TIMESTAMP_LENGTH + 1);
}

static bool shift(sqlite3_context *context, struct reader text, struct zone zone, bool to_utc)
{
	struct time_parts parts;
	if (time_parse(text, &parts) != TIME_VALID || !parts.has_date) {
		return false;
	}
	struct moment moment = { parts.wall.seconds - parts.offset, parts.wall.nanos };
	if (!to_utc) {
		moment.seconds += offset_at(zone, moment.seconds, false);
	} else if (!parts.has_offset) {
		moment.seconds -= offset_at(zone, moment.seconds, true);
	}
	return return_part(context, moment, 0, TIMESTAMP_LENGTH + to_utc);
}

void sql_shift(sqlite3_context *context, sqlite3_value **arguments)
{
	enum { TO_LOCAL, TO_UTC };
	static const char *const directions[] = { [TO_LOCAL] = "local", [TO_UTC] = "utc", NULL };
	const int direction = argument_option(context, arguments[2], directions);
	struct zone zone;
	struct reader text;
	if (direction < 0) {
		return;
	}
	if (!read_zone(context, arguments, ZONE_ARGUMENT, &zone)) {
		refuse_value(context, not_a_zone, arguments[ZONE_ARGUMENT], NULL);
	} else if (sqlite3_value_type(arguments[0]) != SQLITE_TEXT ||
		   (argument_text(context, arguments[0], &text) && !shift(context, text, zone, direction == TO_UTC))) {
		sqlite3_result_value(context, arguments[0]);
	}
}

/* The types of dqlite_convert that a calculation can take its time as */
enum operand_type { AS_WALL, AS_TIMESTAMP, AS_INSTANT };

/* Returns false if the call has failed. */
static bool read_operand(sqlite3_context *context, sqlite3_value *value, sqlite3_value *as, struct moment *moment, bool *has_z)
{
	static const char *const types[] = { [AS_WALL] = "wall", [AS_TIMESTAMP] = "timestamp", [AS_INSTANT] = "instant", NULL };
	const int type = argument_option(context, as, types);
	const bool is_text = sqlite3_value_type(value) == SQLITE_TEXT;
	struct reader text;
	if (type < 0 || (is_text && !argument_text(context, value, &text))) {
		return false;
	}
	struct time_parts parts;
	const enum time_syntax syntax = is_text ? time_parse(text, &parts) : TIME_MALFORMED;
	if (syntax != TIME_VALID || !parts.has_date) {
		refuse_value(context, syntax == TIME_OUT_OF_RANGE ? out_of_range : not_a_time, value, NULL);
		return false;
	}
	*moment = (struct moment){ parts.wall.seconds - (type == AS_INSTANT ? parts.offset : 0), parts.wall.nanos };
	*has_z = type == AS_INSTANT || (type == AS_TIMESTAMP && parts.has_z);
	return true;
}

void sql_microseconds(sqlite3_context *context, sqlite3_value **arguments)
{
	struct moment moment;
	bool has_z;
	if (read_operand(context, arguments[0], arguments[1], &moment, &has_z)) {
		sqlite3_result_int64(context, moment.seconds * MICROS_PER_SECOND + moment.nanos / 1000);
	}
}

/* Keeps the wall time in a zone, if that has entries. Returns false as add_months does. */
static bool move_date(struct moment *moment, struct zone zone, int months, int days)
{
	if (months == 0 && days == 0) {
		return true;
	}
	moment->seconds += zone.count > 0 ? offset_at(zone, moment->seconds, false) : 0;
	if (months != 0 && !add_months(moment, months)) {
		return false;
	}
	moment->seconds += (int64_t)days * SECONDS_PER_DAY;
	moment->seconds -= zone.count > 0 ? offset_at(zone, moment->seconds, true) : 0;
	return true;
}

/* The year has a sign, as from SQLite's date(), so the text sorts before all stored times. */
static void return_before_year_0(sqlite3_context *context, struct moment moment, bool has_z)
{
	char later[TIMESTAMP_LENGTH];
	char text[TIMESTAMP_LENGTH + 3];
	const int year = (int)year_of_second(moment.seconds);
	add_months(&moment, YEAR_LIKE_0 * 12);
	time_format(moment, later);
	sqlite3_snprintf(sizeof text, text, "-%04d%.*s%s", -year, TIMESTAMP_LENGTH - 4, later + 4, has_z ? "Z" : "");
	sqlite3_result_text(context, text, -1, SQLITE_TRANSIENT);
}

void sql_add_interval(sqlite3_context *context, sqlite3_value **arguments)
{
	enum { TIME, TYPE, MONTHS, DAYS, MICROS, ZONE };
	struct moment moment;
	bool has_z;
	if (!read_operand(context, arguments[TIME], arguments[TYPE], &moment, &has_z)) {
		return;
	}
	struct zone zone = { 0 };
	if (sqlite3_value_type(arguments[ZONE]) != SQLITE_NULL && !read_zone(context, arguments, ZONE, &zone)) {
		refuse_value(context, not_a_zone, arguments[ZONE], NULL);
		return;
	}
	/* As in PostgreSQL, the months may lead into a gap of the zone before the days are added. */
	if (!move_date(&moment, zone, argument_int(arguments[MONTHS]), 0) || !move_date(&moment, zone, 0, argument_int(arguments[DAYS]))) {
		return;
	}
	/* A second is borrowed, so that the fraction is never negative. */
	const int64_t micros = sqlite3_value_int64(arguments[MICROS]);
	const int64_t nanos = moment.nanos + micros % MICROS_PER_SECOND * 1000 + NANOS_PER_SECOND;
	moment.seconds += micros / MICROS_PER_SECOND + nanos / NANOS_PER_SECOND - 1;
	moment.nanos = (int)(nanos % NANOS_PER_SECOND);
	if (moment.seconds >= first_day_of_year(0) * SECONDS_PER_DAY) {
		return_part(context, moment, 0, TIMESTAMP_LENGTH + has_z);
	} else if (moment.seconds >= first_day_of_year(FIRST_YEAR) * SECONDS_PER_DAY) {
		return_before_year_0(context, moment, has_z);
	}
}
