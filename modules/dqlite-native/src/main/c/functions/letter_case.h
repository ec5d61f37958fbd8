#ifndef DQLITE4J_LETTER_CASE_H
#define DQLITE4J_LETTER_CASE_H

/* The one-to-one case mappings of Unicode 13 */

#include <stdint.h>

enum letter_case { LOWER_CASE, UPPER_CASE };

enum { MOST_LETTER_SPELLINGS = 4 };

struct letter_spellings {
	int count;
	int32_t points[MOST_LETTER_SPELLINGS]; /* ascending */
};

int32_t letter_beyond_ascii_in_case(int32_t point, enum letter_case to);

static inline int32_t letter_in_case(int32_t point, enum letter_case to)
{
	if (point >= 0x80) {
		return letter_beyond_ascii_in_case(point, to);
	}
	const int32_t first = to == LOWER_CASE ? 'A' : 'a';
	return point >= first && point < first + 26 ? point ^ ('a' - 'A') : point;
}

/* The code points that are mapped to this one, except for the letters of ASCII in the other case */
struct letter_spellings letter_spellings(int32_t point, enum letter_case folded);

#endif
