#include "time_text.h"

enum { LAST_YEAR = 9999, DAYS_IN_400_YEARS = 146097, DAYS_BEFORE_1970 = 719528 };

/* Both flags stay set, so that the form of the whole text is judged first. */
struct scanner {
	struct reader text;
	bool is_malformed;
	bool is_out_of_range;
};

bool is_leap_year(int64_t year)
{
	return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
}

/* It counts from 400 years earlier, where nothing is negative. */
int64_t first_day_of_year(int64_t year)
{
	const int64_t years = year + 400;
	return years * 365 + (years + 3) / 4 - (years + 99) / 100 + (years + 399) / 400 - DAYS_IN_400_YEARS - DAYS_BEFORE_1970;
}

int64_t year_of_second(int64_t seconds)
{
	int64_t year = (seconds / SECONDS_PER_DAY + DAYS_BEFORE_1970) * 400 / DAYS_IN_400_YEARS + 1;
	while (first_day_of_year(year) * SECONDS_PER_DAY > seconds) {
		year--;
	}
	return year;
}

/* The month after the last one is 13. */
static int days_before_month(int64_t month, bool is_leap)
{
	static const int days[] = { 0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334, 365 };
	return days[month - 1] + (is_leap && month > 2);
}

static int64_t digits_ahead(struct reader text)
{
	return take_digits(&text);
}

static inline int64_t number(struct scanner *s, int least_digits, int most_digits)
{
	int64_t value = 0;
	int count = 0;
	for (; count < most_digits && is_digit(peek(&s->text)); count++) {
		value = value * 10 + (*s->text.at++ - '0');
	}
	s->is_malformed |= count < least_digits;
	return value;
}

static int64_t below(struct scanner *s, int64_t value, int64_t limit)
{
	s->is_out_of_range |= value >= limit;
	return value;
}

static void expect(struct scanner *s, char c)
{
	s->is_malformed |= !take(&s->text, c);
}

static bool scan_date(struct scanner *s, struct moment *wall)
{
	const int sign = take_sign(&s->text);
	if (sign == 0 && digits_ahead(s->text) < 4) {
		return false;
	}
	const int64_t year = number(s, 4, 10) * (sign < 0 ? -1 : 1);
	expect(s, '-');
	const int64_t month = number(s, 1, 2);
	expect(s, '-');
	const int64_t day = number(s, 1, 2);
	const bool is_leap = is_leap_year(year);
	if (year < 0 || year > LAST_YEAR || month < 1 || month > 12 || day < 1 ||
	    day > days_before_month(month + 1, is_leap) - days_before_month(month, is_leap)) {
		s->is_out_of_range = true;
	} else {
		wall->seconds = (first_day_of_year(year) + days_before_month(month, is_leap) + day - 1) * SECONDS_PER_DAY;
	}
	return true;
}

static void scan_time(struct scanner *s, struct moment *wall)
{
	wall->seconds += below(s, number(s, 1, 2), 24) * 3600;
	expect(s, ':');
	wall->seconds += below(s, number(s, 1, 2), 60) * 60;
	if (!take(&s->text, ':')) {
		return;
	}
	wall->seconds += below(s, number(s, 1, 2), 60);
	if (take(&s->text, '.')) {
		const char *start = s->text.at;
		wall->nanos = (int)number(s, 0, 9);
		for (int64_t digits = s->text.at - start; digits < 9; digits++) {
			wall->nanos *= 10;
		}
	}
}

static bool take_zone_name(struct reader *text, const char name[4])
{
	const bool found = bytes_left(text) >= 3 && ascii_lower(text->at[0]) == name[0] && ascii_lower(text->at[1]) == name[1] &&
			   ascii_lower(text->at[2]) == name[2];
	text->at += found ? 3 : 0;
	return found;
}

static bool scan_offset(struct scanner *s, struct time_parts *parts)
{
	parts->has_z = take(&s->text, 'Z') || take(&s->text, 'z');
	if (parts->has_z || take_zone_name(&s->text, "utc") || take_zone_name(&s->text, "gmt")) {
		return true;
	}
	const int sign = take_sign(&s->text);
	if (sign == 0) {
		return false;
	}
	int64_t seconds;
	if (digits_ahead(s->text) > 2) {
		const int64_t both = number(s, 3, 4);
		seconds = both / 100 * 3600 + below(s, both % 100, 60) * 60;
	} else {
		seconds = number(s, 1, 2) * 3600;
		if (take(&s->text, ':')) {
			seconds += below(s, number(s, 2, 2), 60) * 60;
			seconds += take(&s->text, ':') ? below(s, number(s, 2, 2), 60) : 0;
		}
	}
	parts->offset = sign * (int)below(s, seconds, LARGEST_OFFSET + 1);
	return true;
}

enum time_syntax time_parse(struct reader text, struct time_parts *parts)
{
	struct scanner s = { .text = text };
	*parts = (struct time_parts){ 0 };
	take_blanks(&s.text);
	parts->has_date = scan_date(&s, &parts->wall);
	const bool is_apart = take_blanks(&s.text);
	const bool has_time = take(&s.text, 'T') || take(&s.text, 't') || is_digit(peek(&s.text)) || !parts->has_date;
	if (has_time) {
		take_blanks(&s.text);
		scan_time(&s, &parts->wall);
		take_blanks(&s.text);
	}
	/* A dash right after a date would be a fourth field. */
	parts->has_offset = (has_time || is_apart || peek(&s.text) != '-') && scan_offset(&s, parts);
	return s.is_malformed || !is_blank_to_end(&s.text) ? TIME_MALFORMED : s.is_out_of_range ? TIME_OUT_OF_RANGE : TIME_VALID;
}

static inline void put_number(char *to, int digits, int64_t value)
{
	for (uint32_t rest = (uint32_t)value; digits > 0; rest /= 10) {
		to[--digits] = (char)('0' + rest % 10);
	}
}

bool time_format(struct moment moment, char text[TIMESTAMP_LENGTH])
{
	const int64_t year = year_of_second(moment.seconds);
	if (year < 0 || year > LAST_YEAR) {
		return false;
	}
	const int64_t second = moment.seconds - first_day_of_year(year) * SECONDS_PER_DAY;
	const int64_t day = second / SECONDS_PER_DAY;
	const bool is_leap = is_leap_year(year);
	int64_t month = day / 31 + 1;
	month += day >= days_before_month(month + 1, is_leap);
	memcpy(text, "yyyy-mm-dd hh:mm:ss.nnnnnnnnn", TIMESTAMP_LENGTH);
	put_number(text, 4, year);
	put_number(text + 5, 2, month);
	put_number(text + 8, 2, day - days_before_month(month, is_leap) + 1);
	put_number(text + 11, 2, second / 3600 % 24);
	put_number(text + 14, 2, second / 60 % 60);
	put_number(text + 17, 2, second % 60);
	put_number(text + 20, 9, moment.nanos);
	return true;
}
