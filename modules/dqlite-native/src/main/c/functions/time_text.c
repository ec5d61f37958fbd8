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

/* It counts from an earlier year, so that nothing is negative. */
int64_t first_day_of_year(int64_t year)
{
	const uint64_t years = (uint64_t)(year + YEAR_LIKE_0);
	const uint64_t days = years * 365 + (years + 3) / 4 - (years + 99) / 100 + (years + 399) / 400;
	return (int64_t)days - YEAR_LIKE_0 / 400 * DAYS_IN_400_YEARS - DAYS_BEFORE_1970;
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

static int days_of_month(int64_t year, int64_t month)
{
	const bool is_leap = is_leap_year(year);
	return days_before_month(month + 1, is_leap) - days_before_month(month, is_leap);
}

static inline bool exists(struct date date)
{
	return date.year >= 0 && date.year <= LAST_YEAR && date.month >= 1 && date.month <= 12 && date.day >= 1 &&
	       (date.day <= 28 || date.day <= days_of_month(date.year, date.month));
}

inline int64_t seconds_of(struct date date)
{
	const int64_t first = first_day_of_year(date.year) + days_before_month(date.month, is_leap_year(date.year));
	return (first + date.day - 1) * SECONDS_PER_DAY + date.second;
}

inline struct date date_of(int64_t seconds)
{
	const int64_t year = year_of_second(seconds);
	const uint32_t second = (uint32_t)(seconds - first_day_of_year(year) * SECONDS_PER_DAY);
	const int64_t day = second / SECONDS_PER_DAY;
	const bool is_leap = is_leap_year(year);
	int64_t month = day / 31 + 1;
	month += day >= days_before_month(month + 1, is_leap);
	return (struct date){ year, month, day - days_before_month(month, is_leap) + 1, second % SECONDS_PER_DAY };
}

bool add_months(struct moment *moment, int months)
{
	struct date date = date_of(moment->seconds);
	const int64_t count = (date.year - FIRST_YEAR) * 12 + date.month - 1 + months;
	if (count < 0) {
		return false;
	}
	date.year = FIRST_YEAR + count / 12;
	date.month = count % 12 + 1;
	const int last = days_of_month(date.year, date.month);
	date.day = date.day < last ? date.day : last;
	moment->seconds = seconds_of(date);
	return true;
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
	const struct date date = { year, month, number(s, 1, 2), 0 };
	if (!exists(date)) {
		s->is_out_of_range = true;
	} else {
		wall->seconds = seconds_of(date);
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

/* Tests characters without a branch. The compiler does 16 of them in a few vector instructions. */
static inline bool fits_stored_form(const char *text, int start, int count)
{
	static const char least[] = "0000-00-00 00:00:00.000000000";
	static const char most[] = "9999-19-39 29:59:59.999999999";
	unsigned char outside = 0;
	for (int i = start; i < start + count; i++) {
		outside |= (unsigned char)(text[i] - least[i]) > (unsigned char)(most[i] - least[i]);
	}
	return outside == 0;
}

static inline int two_digits(const char *at)
{
	return (at[0] - '0') * 10 + at[1] - '0';
}

static inline int four_digits(const char *at)
{
	return two_digits(at) * 100 + two_digits(at + 2);
}

inline bool time_looks_stored(struct reader text)
{
	const size_t length = bytes_left(&text);
	return (length == TIMESTAMP_LENGTH || (length == TIMESTAMP_LENGTH + 1 && text.end[-1] == 'Z')) && fits_stored_form(text.at, 0, 16) &&
	       fits_stored_form(text.at, TIMESTAMP_LENGTH - 16, 16);
}

static inline struct date stored_date(const char *text, int second)
{
	return (struct date){ four_digits(text), two_digits(text + 5), two_digits(text + 8), second };
}

inline bool time_is_stored(struct reader text)
{
	return time_looks_stored(text) && two_digits(text.at + 11) < 24 && exists(stored_date(text.at, 0));
}

inline bool date_is_stored(struct reader text)
{
	return bytes_left(&text) == DATE_LENGTH && fits_stored_form(text.at, 0, DATE_LENGTH) && exists(stored_date(text.at, 0));
}

bool time_spell_stored(const char *text, int bytes, char timestamp[TIMESTAMP_LENGTH])
{
	const struct reader stored = { text, text + bytes };
	if (time_is_stored(stored)) {
		memcpy(timestamp, text, TIMESTAMP_LENGTH);
		return true;
	}
	if (!date_is_stored(stored)) {
		return false;
	}
	memcpy(timestamp, text, DATE_LENGTH);
	memcpy(timestamp + DATE_LENGTH, " 00:00:00.000000000", TIMESTAMP_LENGTH - DATE_LENGTH);
	return true;
}

/* Almost every row has a valid timestamp or date in its stored form, whose fields need no search. */
static inline bool parse_stored(struct reader text, struct time_parts *parts)
{
	const char *t = text.at;
	if (date_is_stored(text)) {
		*parts = (struct time_parts){ .wall = { seconds_of(stored_date(t, 0)), 0 }, .has_date = true };
		return true;
	}
	if (!time_is_stored(text)) {
		return false;
	}
	const bool has_z = bytes_left(&text) > TIMESTAMP_LENGTH;
	const struct date date = stored_date(t, two_digits(t + 11) * 3600 + two_digits(t + 14) * 60 + two_digits(t + 17));
	const struct moment wall = { seconds_of(date), four_digits(t + 20) * 100000 + four_digits(t + 24) * 10 + t[28] - '0' };
	*parts = (struct time_parts){ .wall = wall, .has_date = true, .has_offset = has_z, .has_z = has_z, .is_stored = true };
	return true;
}

enum time_syntax time_parse(struct reader text, struct time_parts *parts)
{
	if (parse_stored(text, parts)) {
		return TIME_VALID;
	}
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

static inline void put_two_digits(char *to, uint32_t value)
{
	static const char pairs[] = "00010203040506070809101112131415161718192021222324252627282930313233343536373839"
				    "40414243444546474849505152535455565758596061626364656667686970717273747576777879"
				    "8081828384858687888990919293949596979899";
	memcpy(to, pairs + 2 * value, 2);
}

static inline void put_four_digits(char *to, uint32_t value)
{
	put_two_digits(to, value / 100);
	put_two_digits(to + 2, value % 100);
}

bool time_format(struct moment moment, char text[TIMESTAMP_LENGTH])
{
	const struct date date = date_of(moment.seconds);
	if (date.year < 0 || date.year > LAST_YEAR) {
		return false;
	}
	const uint32_t second = (uint32_t)date.second;
	const uint32_t nanos = (uint32_t)moment.nanos;
	memcpy(text, "yyyy-mm-dd hh:mm:ss.nnnnnnnnn", TIMESTAMP_LENGTH);
	put_four_digits(text, (uint32_t)date.year);
	put_two_digits(text + 5, (uint32_t)date.month);
	put_two_digits(text + 8, (uint32_t)date.day);
	put_two_digits(text + 11, second / 3600);
	put_two_digits(text + 14, second / 60 % 60);
	put_two_digits(text + 17, second % 60);
	put_four_digits(text + 20, nanos / 100000);
	put_four_digits(text + 24, nanos / 10 % 10000);
	text[28] = (char)('0' + nanos % 10);
	return true;
}
