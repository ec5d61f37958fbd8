#include "decimal.h"

#include <assert.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "characters.h"

enum { LIMB_DIGITS = 9, BASE = 1000000000 };

static const uint32_t tens[] = { 1, 10, 100, 1000, 10000, 100000, 1000000, 10000000, 100000000, BASE };

static const double exact_tens[DECIMAL_SHORT_DIGITS + 1] = { 1e0,  1e1,  1e2,  1e3,  1e4,  1e5,  1e6,  1e7,  1e8, 1e9,
							     1e10, 1e11, 1e12, 1e13, 1e14, 1e15, 1e16, 1e17, 1e18 };

static int greater(int a, int b)
{
	return a > b ? a : b;
}

static void trim(struct decimal *d)
{
	while (d->length > 0 && d->limbs[d->length - 1] == 0) {
		d->length--;
	}
	d->negative = d->negative && d->length > 0;
}

static uint32_t limb(const struct decimal *d, int i)
{
	return i < d->length ? d->limbs[i] : 0;
}

static int count_digits(const struct decimal *d)
{
	if (d->length == 0) {
		return 0;
	}
	int digits = 1;
	while (d->limbs[d->length - 1] >= tens[digits]) {
		digits++;
	}
	return (d->length - 1) * LIMB_DIGITS + digits;
}

/* The last digit has position 0. Before and after the digits there are zeros. */
static int digit_at(const struct decimal *d, int position)
{
	return position < 0 ? 0 : (int)(limb(d, position / LIMB_DIGITS) / tens[position % LIMB_DIGITS] % 10);
}

/* The number is not zero. */
static int trailing_zeros(const struct decimal *d)
{
	int i = 0;
	while (d->limbs[i] == 0) {
		i++;
	}
	int zeros = i * LIMB_DIGITS;
	for (uint32_t rest = d->limbs[i]; rest % 10 == 0; rest /= 10) {
		zeros++;
	}
	return zeros;
}

static void multiply_and_add(struct decimal *d, uint32_t factor, uint32_t addend)
{
	uint64_t carry = addend;
	for (int i = 0; i < d->length; i++) {
		carry += (uint64_t)d->limbs[i] * factor;
		d->limbs[i] = (uint32_t)(carry % BASE);
		carry /= BASE;
	}
	if (carry != 0) {
		d->limbs[d->length++] = (uint32_t)carry;
	}
}

static void divide_by_limb(struct decimal *d, uint32_t divisor)
{
	uint64_t rest = 0;
	for (int i = d->length - 1; i >= 0; i--) {
		rest = rest * BASE + d->limbs[i];
		d->limbs[i] = (uint32_t)(rest / divisor);
		rest %= divisor;
	}
	trim(d);
}

static void append_zeros(struct decimal *d, int count)
{
	if (count == 0 || d->length == 0) {
		return;
	}
	multiply_and_add(d, tens[count % LIMB_DIGITS], 0);
	const int limbs = count / LIMB_DIGITS;
	if (limbs > 0) {
		memmove(d->limbs + limbs, d->limbs, sizeof *d->limbs * (size_t)d->length);
		memset(d->limbs, 0, sizeof *d->limbs * (size_t)limbs);
		d->length += limbs;
	}
}

static void drop_digits(struct decimal *d, int count)
{
	const int limbs = count / LIMB_DIGITS < d->length ? count / LIMB_DIGITS : d->length;
	d->length -= limbs;
	memmove(d->limbs, d->limbs + limbs, sizeof *d->limbs * (size_t)d->length);
	divide_by_limb(d, tens[count % LIMB_DIGITS]);
}

void decimal_round(struct decimal *d, int digits, enum rounding mode)
{
	if (digits >= d->scale || d->length == 0) {
		append_zeros(d, digits - d->scale);
	} else {
		const int dropped = d->scale - digits;
		const bool negative = d->negative;
		const bool grows = mode == ROUND_NEAREST
					   ? digit_at(d, dropped - 1) >= 5
					   : mode == (negative ? ROUND_FLOOR : ROUND_CEILING) && trailing_zeros(d) < dropped;
		drop_digits(d, dropped);
		multiply_and_add(d, 1, grows ? 1 : 0);
		append_zeros(d, greater(-digits, 0));
		d->negative = negative && d->length > 0;
	}
	d->scale = greater(digits, 0);
}

bool short_decimal_of_text(struct short_decimal *d, const char *text, size_t length)
{
	if (length == 0 || length > DECIMAL_SHORT_DIGITS || !is_digit(text[length - 1])) {
		return false;
	}
	int64_t unscaled = 0;
	int scale = 0;
	for (size_t i = text[0] == '-' ? 1 : 0; i < length; i++) {
		if (is_digit(text[i])) {
			unscaled = unscaled * 10 + (text[i] - '0');
		} else if (text[i] == '.' && scale == 0) {
			scale = (int)(length - i - 1);
		} else {
			return false;
		}
	}
	*d = (struct short_decimal){ text[0] == '-' ? -unscaled : unscaled, scale };
	return true;
}

/* The division is rounded correctly. So if it gives the double, that is the double of these digits. */
bool short_decimal_of_double(struct short_decimal *d, double value, int least_scale)
{
	for (int scale = greater(least_scale, 0); scale <= DECIMAL_SHORT_DIGITS; scale++) {
		const double scaled = value * exact_tens[scale];
		if (!(fabs(scaled) < exact_tens[DECIMAL_DOUBLE_DIGITS])) {
			break;
		}
		const int64_t unscaled = (int64_t)(scaled + copysign(0.5, scaled));
		if ((double)unscaled / exact_tens[scale] == value) {
			*d = (struct short_decimal){ unscaled, scale };
			return true;
		}
	}
	return false;
}

bool short_decimal_pad(struct short_decimal *d, int least_scale)
{
	if (least_scale <= d->scale) {
		return true;
	}
	assert(least_scale <= DECIMAL_SHORT_DIGITS);
	const int64_t factor = (int64_t)exact_tens[least_scale - d->scale];
	d->scale = least_scale;
	return !__builtin_mul_overflow(d->unscaled, factor, &d->unscaled);
}

bool short_decimal_align(struct short_decimal *a, struct short_decimal *b)
{
	return short_decimal_pad(a, b->scale) && short_decimal_pad(b, a->scale);
}

bool short_decimal_add(struct short_decimal *a, struct short_decimal b)
{
	return short_decimal_align(a, &b) && !__builtin_add_overflow(a->unscaled, b.unscaled, &a->unscaled);
}

bool short_decimal_subtract(struct short_decimal *a, struct short_decimal b)
{
	return short_decimal_align(a, &b) && !__builtin_sub_overflow(a->unscaled, b.unscaled, &a->unscaled);
}

bool short_decimal_multiply(struct short_decimal *a, struct short_decimal b)
{
	a->scale += b.scale;
	return !__builtin_mul_overflow(a->unscaled, b.unscaled, &a->unscaled);
}

const char *short_decimal_to_text(struct short_decimal d, char room[SHORT_DECIMAL_TEXT_SIZE])
{
	assert(d.scale <= 2 * DECIMAL_SHORT_DIGITS);
	char *at = room + SHORT_DECIMAL_TEXT_SIZE;
	*--at = '\0';
	uint64_t rest = d.unscaled < 0 ? -(uint64_t)d.unscaled : (uint64_t)d.unscaled;
	for (int position = 0; rest != 0 || position <= d.scale; position++, rest /= 10) {
		if (position == d.scale && position > 0) {
			*--at = '.';
		}
		*--at = (char)('0' + rest % 10);
	}
	if (d.unscaled < 0) {
		*--at = '-';
	}
	return at;
}

void decimal_of_integer(struct decimal *d, __int128 unscaled, int scale)
{
	d->negative = unscaled < 0;
	d->scale = scale;
	d->length = 0;
	unsigned __int128 size = unscaled < 0 ? -(unsigned __int128)unscaled : (unsigned __int128)unscaled;
	for (; size > UINT64_MAX; size /= BASE) {
		d->limbs[d->length++] = (uint32_t)(size % BASE);
	}
	for (uint64_t rest = (uint64_t)size; rest != 0; rest /= BASE) {
		d->limbs[d->length++] = (uint32_t)(rest % BASE);
	}
}

/* Returns false if an exponent begins but has no digits. A huge one stops growing. */
static bool read_exponent(struct reader *r, int64_t *exponent)
{
	*exponent = 0;
	if (!take_one_of(r, "eE")) {
		return true;
	}
	const int sign = take_sign(r);
	const char *start = r->at;
	for (; is_digit(peek(r)); r->at++) {
		*exponent = *exponent < INT64_MAX / 100 ? *exponent * 10 + (*r->at - '0') : *exponent;
	}
	*exponent = sign < 0 ? -*exponent : *exponent;
	return r->at > start;
}

/* Skips a point. */
static void read_limbs(struct decimal *d, const char *first, const char *end)
{
	int position = 0;
	d->length = 0;
	while (end > first) {
		if (*--end == '.') {
			continue;
		}
		if (position % LIMB_DIGITS == 0) {
			d->limbs[d->length++] = 0;
		}
		d->limbs[d->length - 1] += (uint32_t)(*end - '0') * tens[position++ % LIMB_DIGITS];
	}
}

enum decimal_syntax decimal_of_text(struct decimal *d, const char *text, size_t length)
{
	struct short_decimal quick;
	if (short_decimal_of_text(&quick, text, length)) {
		decimal_of_integer(d, quick.unscaled, quick.scale);
		return DECIMAL_VALID;
	}
	struct reader r = { text, text + length };
	take_blanks(&r);
	const int sign = take_sign(&r);
	const char *first = r.at;
	const int64_t before = take_digits(&r);
	const int64_t after = take(&r, '.') ? take_digits(&r) : 0;
	const char *end = r.at;
	int64_t exponent;
	if (before + after == 0 || !read_exponent(&r, &exponent) || !is_blank_to_end(&r)) {
		return DECIMAL_NOT_A_NUMBER;
	}
	int64_t digits = before + after;
	for (; first < end && (*first == '0' || *first == '.'); first++) {
		digits -= *first == '0';
	}
	const int64_t scale = after - exponent;
	if (scale > DECIMAL_MOST_DIGITS || (digits > 0 && digits - scale > DECIMAL_MOST_DIGITS)) {
		return DECIMAL_TOO_LONG;
	}
	read_limbs(d, first, end);
	d->negative = sign < 0 && digits > 0;
	d->scale = scale > 0 ? (int)scale : 0;
	append_zeros(d, scale < 0 && digits > 0 ? (int)-scale : 0);
	return DECIMAL_VALID;
}

static void round_double(struct decimal *d, double value, int digits)
{
	/* The point is that of the process's locale. */
	char text[48];
	snprintf(text, sizeof text, "%.*e", digits - 1, value);
	const char *exponent = strrchr(text, 'e');
	int64_t unscaled = 0;
	for (const char *at = text; at < exponent; at++) {
		unscaled = is_digit(*at) ? unscaled * 10 + (*at - '0') : unscaled;
	}
	int scale = digits - 1 - atoi(exponent + 1);
	for (; scale > 0 && unscaled % 10 == 0; scale--) {
		unscaled /= 10;
	}
	decimal_of_integer(d, value < 0 ? -unscaled : unscaled, greater(scale, 0));
	append_zeros(d, greater(-scale, 0));
}

void decimal_of_double(struct decimal *d, double value)
{
	struct short_decimal found;
	if (short_decimal_of_double(&found, value, 0)) {
		decimal_of_integer(d, found.unscaled, found.scale);
	} else {
		round_double(d, value, DECIMAL_DOUBLE_DIGITS);
	}
}

bool decimal_survives_double(struct decimal *d)
{
	enum { DIGITS_OF_ANY_DOUBLE = 17 };
	const double near = decimal_to_double(d);
	const int written = decimal_significant_digits(d);
	if (written > DIGITS_OF_ANY_DOUBLE || !isfinite(near)) {
		return false;
	}
	for (int digits = 1; digits <= written; digits++) {
		struct decimal shortest;
		round_double(&shortest, near, digits);
		if (decimal_to_double(&shortest) == near) {
			return decimal_compare(&shortest, d) == 0;
		}
	}
	/* At a power of two, the shortest text need not be the rounded one. */
	return true;
}

void decimal_copy(struct decimal *to, const struct decimal *from)
{
	memcpy(to, from, offsetof(struct decimal, limbs) + sizeof *from->limbs * (size_t)from->length);
}

static int write_digits(const struct decimal *d, int scale, char *text)
{
	const int digits = greater(count_digits(d), scale + 1);
	const int length = d->negative + digits + (scale > 0);
	char *at = text + length;
	*at = '\0';
	uint32_t rest = 0;
	for (int position = 0; position < digits; position++, rest /= 10) {
		rest = position % LIMB_DIGITS == 0 ? limb(d, position / LIMB_DIGITS) : rest;
		if (position == scale && scale > 0) {
			*--at = '.';
		}
		*--at = (char)('0' + rest % 10);
	}
	if (d->negative) {
		*--at = '-';
	}
	return length;
}

int decimal_to_text(const struct decimal *d, char text[DECIMAL_TEXT_SIZE])
{
	return write_digits(d, d->scale, text);
}

bool decimal_to_integer(const struct decimal *d, int64_t *value)
{
	if (d->length > 0 && (trailing_zeros(d) < d->scale || decimal_magnitude(d) > DECIMAL_SHORT_DIGITS + 1)) {
		return false;
	}
	uint64_t size = 0;
	for (int position = count_digits(d) - 1; position >= d->scale; position--) {
		size = size * 10 + (uint64_t)digit_at(d, position);
	}
	*value = (int64_t)(d->negative ? -size : size);
	return size <= (uint64_t)INT64_MAX + d->negative;
}

double decimal_to_double(const struct decimal *d)
{
	if (count_digits(d) <= DECIMAL_DOUBLE_DIGITS && d->scale <= DECIMAL_SHORT_DIGITS) {
		const double size = (double)((uint64_t)limb(d, 1) * BASE + limb(d, 0)) / exact_tens[d->scale];
		return d->negative ? -size : size;
	}
	/* Without a point, the locale does not matter. */
	enum { EXPONENT_SIZE = 16 };
	char text[DECIMAL_TEXT_SIZE + EXPONENT_SIZE];
	snprintf(text + write_digits(d, 0, text), EXPONENT_SIZE, "e-%d", d->scale);
	return strtod(text, NULL);
}

int decimal_magnitude(const struct decimal *d)
{
	return count_digits(d) - d->scale;
}

int decimal_significant_digits(const struct decimal *d)
{
	return d->length > 0 ? count_digits(d) - trailing_zeros(d) : 0;
}

bool decimal_is_in_range(const struct decimal *d)
{
	return d->scale <= DECIMAL_MOST_DIGITS && decimal_magnitude(d) <= DECIMAL_MOST_DIGITS;
}

static void align(struct decimal *a, struct decimal *b)
{
	decimal_round(a->scale < b->scale ? a : b, greater(a->scale, b->scale), ROUND_TO_ZERO);
}

static int compare_limbs(const struct decimal *a, const struct decimal *b)
{
	for (int i = greater(a->length, b->length) - 1; i >= 0; i--) {
		if (limb(a, i) != limb(b, i)) {
			return limb(a, i) < limb(b, i) ? -1 : 1;
		}
	}
	return 0;
}

int decimal_compare(struct decimal *a, struct decimal *b)
{
	align(a, b);
	return (a->negative == b->negative ? compare_limbs(a, b) : 1) * (a->negative ? -1 : 1);
}

void decimal_add(struct decimal *a, struct decimal *b)
{
	align(a, b);
	const int64_t sign = a->negative == b->negative ? 1 : -1;
	const struct decimal *large = sign > 0 || compare_limbs(a, b) >= 0 ? a : b;
	const struct decimal *small = large == a ? b : a;
	const int length = greater(a->length, b->length) + 1;
	int64_t carry = 0;
	for (int i = 0; i < length; i++) {
		const int64_t sum = limb(large, i) + sign * limb(small, i) + carry;
		carry = sum < 0 ? -1 : sum >= BASE;
		a->limbs[i] = (uint32_t)(sum - carry * BASE);
	}
	a->negative = large->negative;
	a->length = length;
	trim(a);
}

void decimal_subtract(struct decimal *a, struct decimal *b)
{
	b->negative = !b->negative && b->length > 0;
	decimal_add(a, b);
}

void decimal_multiply(struct decimal *a, struct decimal *b)
{
	struct decimal factor;
	decimal_copy(&factor, a);
	memset(a->limbs, 0, sizeof *a->limbs * (size_t)b->length);
	for (int i = 0; i < factor.length; i++) {
		uint64_t carry = 0;
		for (int j = 0; j < b->length; j++) {
			carry += a->limbs[i + j] + (uint64_t)factor.limbs[i] * b->limbs[j];
			a->limbs[i + j] = (uint32_t)(carry % BASE);
			carry /= BASE;
		}
		a->limbs[i + b->length] = (uint32_t)carry;
	}
	a->negative = a->negative != b->negative;
	a->scale += b->scale;
	a->length += b->length;
	trim(a);
}

/* Adds a multiple of the divisor to its length and one more of limbs. Returns what is carried out: -1, 0 or 1. */
static int64_t add_multiple(uint32_t *limbs, const struct decimal *divisor, int64_t factor)
{
	int64_t carry = 0;
	for (int i = 0; i <= divisor->length; i++) {
		const int64_t sum = limbs[i] + factor * limb(divisor, i) + carry;
		carry = sum / BASE - (sum % BASE < 0);
		limbs[i] = (uint32_t)(sum - carry * BASE);
	}
	return carry;
}

/*
 * Long division of the limbs, which leaves the remainder in the dividend. Both are first multiplied so that the divisor
 * begins with at least half the base. An estimate from the leading limbs is then at most 2 too large.
 */
static void divide_limbs(struct decimal *rest, struct decimal *divisor, struct decimal *quotient)
{
	const int top = divisor->length - 1;
	const uint32_t factor = BASE / (divisor->limbs[top] + 1);
	multiply_and_add(rest, factor, 0);
	multiply_and_add(divisor, factor, 0);
	rest->limbs[rest->length] = 0;
	quotient->negative = rest->negative != divisor->negative;
	quotient->length = greater(rest->length - top, 0);
	for (int i = quotient->length - 1; i >= 0; i--) {
		uint32_t *part = rest->limbs + i;
		int64_t estimate = ((int64_t)part[top + 1] * BASE + part[top]) / divisor->limbs[top];
		estimate = estimate < BASE ? estimate : BASE - 1;
		for (int64_t owed = add_multiple(part, divisor, -estimate); owed < 0; estimate--) {
			owed += add_multiple(part, divisor, 1);
		}
		quotient->limbs[i] = (uint32_t)estimate;
	}
	trim(quotient);
	divide_by_limb(rest, factor);
}

/* Where the first group of four digits is that is not zero, counted from the point */
static int first_group(const struct decimal *d)
{
	const int position = d->length > 0 ? decimal_magnitude(d) - 1 : 0;
	return position >= 0 ? position / 4 : -((3 - position) / 4);
}

static int value_of_first_group(const struct decimal *d)
{
	const int last = d->scale + 4 * first_group(d);
	return digit_at(d, last + 3) * 1000 + digit_at(d, last + 2) * 100 + digit_at(d, last + 1) * 10 + digit_at(d, last);
}

/* PostgreSQL estimates the size of the quotient in groups of four digits, and chooses a scale that leaves at least 16 digits. */
void decimal_divide(struct decimal *a, struct decimal *b)
{
	const int groups = first_group(a) - first_group(b) - (value_of_first_group(a) <= value_of_first_group(b));
	const int wanted = greater(16 - 4 * groups, greater(a->scale, b->scale));
	const int scale = wanted < DECIMAL_MOST_DIGITS ? wanted : DECIMAL_MOST_DIGITS;
	struct decimal quotient;
	quotient.scale = scale + 1;
	append_zeros(a, quotient.scale + b->scale - a->scale);
	divide_limbs(a, b, &quotient);
	decimal_round(&quotient, scale, ROUND_NEAREST);
	decimal_copy(a, &quotient);
}

void decimal_modulo(struct decimal *a, struct decimal *b)
{
	struct decimal quotient;
	align(a, b);
	divide_limbs(a, b, &quotient);
}

/* Newton's method on the limbs as an integer. It starts above the root, and falls until it has reached its whole part. */
void decimal_root(struct decimal *d)
{
	if (d->length == 0) {
		return;
	}
	const int scale = d->scale;
	struct decimal root;
	struct decimal next;
	append_zeros(d, scale + 2);
	decimal_of_integer(&next, 1, 0);
	append_zeros(&next, (count_digits(d) + 1) / 2);
	do {
		struct decimal rest;
		struct decimal divisor;
		decimal_copy(&root, &next);
		decimal_copy(&rest, d);
		decimal_copy(&divisor, &root);
		divide_limbs(&rest, &divisor, &next);
		decimal_add(&next, &root);
		divide_by_limb(&next, 2);
	} while (compare_limbs(&next, &root) < 0);
	root.scale = scale + 1;
	decimal_round(&root, scale, ROUND_NEAREST);
	decimal_copy(d, &root);
}
