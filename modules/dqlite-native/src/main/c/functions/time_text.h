#ifndef DQLITE4J_TIME_TEXT_H
#define DQLITE4J_TIME_TEXT_H

/* Dates and times as texts. The grammar is that of TemporalScanner in the driver, and the years are 0 to 9999. */

#include "characters.h"

enum { SECONDS_PER_DAY = 86400, MICROS_PER_SECOND = 1000000, NANOS_PER_SECOND = 1000000000, LARGEST_OFFSET = 18 * 3600 };

/* A calculation may go back as far as those of SQLite and PostgreSQL. */
enum { FIRST_YEAR = -4713 };

/* A year that has the calendar of the year 0, and is further from it than FIRST_YEAR */
enum { YEAR_LIKE_0 = 4800 };

/* Of the stored forms. A timestamp is a date, a blank and a time. */
enum { DATE_LENGTH = 10, TIME_LENGTH = 18, TIMESTAMP_LENGTH = 29 };

struct moment {
	int64_t seconds; /* since 1970, as if the time were in UTC */
	int nanos;
};

struct date {
	int64_t year;
	int64_t month;
	int64_t day;
	int64_t second; /* of that day */
};

struct time_parts {
	struct moment wall; /* on the first day of 1970 if there is no date */
	bool has_date;
	bool has_offset;
	bool has_z;
	bool is_stored; /* whether the text is what time_format writes, perhaps with a Z */
	int offset; /* in seconds */
};

enum time_syntax { TIME_VALID, TIME_MALFORMED, TIME_OUT_OF_RANGE };

enum time_syntax time_parse(struct reader text, struct time_parts *parts);

/* Whether a text has the digits and signs of a stored timestamp, perhaps with a Z. Its day or hour may not exist. */
bool time_looks_stored(struct reader text);

/* Whether it is a valid timestamp in that form, or a valid date */
bool time_is_stored(struct reader text);
bool date_is_stored(struct reader text);

/* Writes either of them as a timestamp without a Z or a final 0. Returns false for any other text. */
bool time_spell_stored(const char *text, int bytes, char timestamp[TIMESTAMP_LENGTH]);

/* Writes a timestamp without a final 0. Returns false if its year is out of range. */
bool time_format(struct moment moment, char text[TIMESTAMP_LENGTH]);

/* Keeps the day of the month as far as it exists. Returns false if the year is before FIRST_YEAR. */
bool add_months(struct moment *moment, int months);

/* The date exists. */
int64_t seconds_of(struct date date);
struct date date_of(int64_t seconds);

/* Days count from 1970. The year is at least FIRST_YEAR - 1. */
int64_t first_day_of_year(int64_t year);
int64_t year_of_second(int64_t seconds);
bool is_leap_year(int64_t year);

#endif
