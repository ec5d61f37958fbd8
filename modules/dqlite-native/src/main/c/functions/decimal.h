#ifndef DQLITE4J_DECIMAL_H
#define DQLITE4J_DECIMAL_H

/* Exact decimal arithmetic without allocation. Its time depends on the digits that are used, so short numbers are quick. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
	/* of an operand or a result, on each side of the point */
	DECIMAL_MOST_DIGITS = 1000,
	/* that a double keeps */
	DECIMAL_DOUBLE_DIGITS = 15,
	/* of a short decimal */
	DECIMAL_SHORT_DIGITS = 18,
	/* for the product of two operands, and for a dividend with its added zeros */
	DECIMAL_LIMBS = 4 * DECIMAL_MOST_DIGITS / 9 + 6,
	DECIMAL_TEXT_SIZE = 9 * DECIMAL_LIMBS + 4,
	/* for the scale of a product, a sign, "0." and the final 0 */
	SHORT_DECIMAL_TEXT_SIZE = 2 * DECIMAL_SHORT_DIGITS + 4,
};

/* An integer in base 10^9, divided by 10^scale. Zero has no limbs and is not negative. The scale is never negative. */
struct decimal {
	bool negative;
	int scale;
	int length;
	uint32_t limbs[DECIMAL_LIMBS]; /* the least significant first */
};

/* The same for a number that fits a machine word */
struct short_decimal {
	int64_t unscaled;
	int scale;
};

enum decimal_syntax { DECIMAL_VALID, DECIMAL_NOT_A_NUMBER, DECIMAL_TOO_LONG };

enum rounding { ROUND_NEAREST, ROUND_FLOOR, ROUND_CEILING, ROUND_TO_ZERO };

/* These two return false if the number needs the general way. A double gets at least the given scale. */
bool short_decimal_of_text(struct short_decimal *d, const char *text, size_t length);
bool short_decimal_of_double(struct short_decimal *d, double value, int least_scale);

/* These return false at an overflow. Their scales are at most DECIMAL_SHORT_DIGITS. A result is left in the first operand. */
bool short_decimal_pad(struct short_decimal *d, int least_scale);
bool short_decimal_align(struct short_decimal *a, struct short_decimal *b);
bool short_decimal_add(struct short_decimal *a, struct short_decimal b);
bool short_decimal_subtract(struct short_decimal *a, struct short_decimal b);
bool short_decimal_multiply(struct short_decimal *a, struct short_decimal b);

/* Writes the plain text at the end of the room, and returns where it begins. */
const char *short_decimal_to_text(struct short_decimal d, char room[SHORT_DECIMAL_TEXT_SIZE]);

enum decimal_syntax decimal_of_text(struct decimal *d, const char *text, size_t length);
void decimal_of_integer(struct decimal *d, __int128 unscaled, int scale);

/* Takes a finite double at 15 significant digits, without trailing zeros. */
void decimal_of_double(struct decimal *d, double value);

void decimal_copy(struct decimal *to, const struct decimal *from);

/* Writes the plain text and returns its length. */
int decimal_to_text(const struct decimal *d, char text[DECIMAL_TEXT_SIZE]);

/* Returns false unless the number is whole and fits. */
bool decimal_to_integer(const struct decimal *d, int64_t *value);

/* The nearest one */
double decimal_to_double(const struct decimal *d);

/* Whether the shortest text of that double has the same value: true for 0.1, false for 0.10000000000000001. May add zeros. */
bool decimal_survives_double(struct decimal *d);

/* The number of digits before the point; -2 for 0.001 */
int decimal_magnitude(const struct decimal *d);

/* Without leading and trailing zeros */
int decimal_significant_digits(const struct decimal *d);

bool decimal_is_in_range(const struct decimal *d);

/* Rounds to digits after the point, or before it if they are negative, or adds zeros. */
void decimal_round(struct decimal *d, int digits, enum rounding mode);

/* These may change both operands. The result is left in the first, and may be out of range. A divisor is not zero. */
int decimal_compare(struct decimal *a, struct decimal *b);
void decimal_add(struct decimal *a, struct decimal *b);
void decimal_subtract(struct decimal *a, struct decimal *b);
void decimal_multiply(struct decimal *a, struct decimal *b);
void decimal_divide(struct decimal *a, struct decimal *b);
void decimal_modulo(struct decimal *a, struct decimal *b);

/* The square root of a number that is in range and not negative, rounded to its scale */
void decimal_root(struct decimal *d);

#endif
