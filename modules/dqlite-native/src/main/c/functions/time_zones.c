#include "time_zones.h"

#include <endian.h>
#include <stdlib.h>

#include "time_text.h"

enum { ENTRY_SIZE = 8, OFFSET_BITS = 20, OFFSET_BIAS = 1 << 19 };

/* The 28 years up to this one have every calendar, and stand for all later years. */
enum { LAST_YEAR_OF_ZONES = 2128 };
static const int64_t LAST_YEAR_BEGINS = 4985971200;

struct transition {
	int64_t at;
	int offset;
};

static struct transition transition(struct zone zone, size_t i)
{
	uint64_t entry;
	memcpy(&entry, zone.entries + i * ENTRY_SIZE, ENTRY_SIZE);
	entry = be64toh(entry);
	return (struct transition){ (int64_t)entry >> OFFSET_BITS, (int)(entry & ((1 << OFFSET_BITS) - 1)) - OFFSET_BIAS };
}

/* SQLite keeps the note that a table is valid as long as the argument is the same. */
bool read_zone(sqlite3_context *context, sqlite3_value **arguments, int index, struct zone *zone)
{
	static char is_valid;
	sqlite3_value *value = arguments[index];
	if (sqlite3_value_type(value) != SQLITE_BLOB) {
		return false;
	}
	zone->entries = sqlite3_value_blob(value);
	const size_t size = (size_t)sqlite3_value_bytes(value);
	zone->count = size / ENTRY_SIZE;
	if (zone->entries == NULL || size == 0 || size % ENTRY_SIZE != 0) {
		return false;
	}
	if (sqlite3_get_auxdata(context, index) != NULL) {
		return true;
	}
	for (size_t i = 0; i < zone->count; i++) {
		const struct transition each = transition(*zone, i);
		if (abs(each.offset) > LARGEST_OFFSET || (i > 0 && each.at <= transition(*zone, i - 1).at)) {
			return false;
		}
	}
	sqlite3_set_auxdata(context, index, &is_valid, NULL);
	return true;
}

static int64_t with_same_calendar(int64_t seconds)
{
	const int64_t year = year_of_second(seconds);
	int64_t other = year < LAST_YEAR_OF_ZONES ? year : LAST_YEAR_OF_ZONES;
	while ((first_day_of_year(year) - first_day_of_year(other)) % 7 != 0 || is_leap_year(other) != is_leap_year(year)) {
		other--;
	}
	return seconds - (first_day_of_year(year) - first_day_of_year(other)) * SECONDS_PER_DAY;
}

int offset_at(struct zone zone, int64_t seconds, bool is_wall)
{
	const int64_t wanted = seconds < LAST_YEAR_BEGINS ? seconds : with_same_calendar(seconds);
	size_t low = 0;
	for (size_t count = zone.count; count > 1; count -= count / 2) {
		const struct transition each = transition(zone, low + count / 2);
		if (each.at + (is_wall ? each.offset : 0) <= wanted) {
			low += count / 2;
		}
	}
	return transition(zone, low).offset;
}
