#include "collation.h"

#include "collation_table.h"

/* An element is rank << VARIANT_BITS | variant. */
enum { VARIANT_BITS = 3, POINT_BITS = 21 };

enum level { LETTERS, ACCENTS, VARIANTS, CODE_POINTS };

struct cursor {
	struct reader text;
	enum folding folding;
	int32_t point;
	const uint16_t *elements; /* those of the point that are left; they end with 0 */
};

static const uint16_t *elements_of(int32_t point)
{
	static const uint16_t none[] = { 0 };
	static const uint16_t symbol[] = { OTHER_SYMBOL << VARIANT_BITS, 0 };
	static const uint16_t letter[] = { OTHER_LETTER << VARIANT_BITS, 0 };
	int32_t before = 0;
	for (size_t i = 0; i < sizeof blocks / sizeof *blocks && point >= blocks[i]; i += 2) {
		if (point <= blocks[i + 1]) {
			return table[before + point - blocks[i]];
		}
		before += blocks[i + 1] - blocks[i] + 1;
	}
	if ((point >= 0xfe00 && point <= 0xfe0f) || point == 0xfeff) {
		return none;
	}
	return (point >= 0x2070 && point < 0x2c00) || (point >= 0x1f000 && point < 0x20000) ? symbol : letter;
}

static bool take_pair(struct reader *r, const char *bytes)
{
	const bool found = bytes_left(r) >= 2 && memcmp(r->at, bytes, 2) == 0;
	r->at += found ? 2 : 0;
	return found;
}

/* A Cyrillic i with a breve and a Catalan l with a middle dot count as one character. */
static int32_t take_contracted(struct cursor *c)
{
	const int32_t point = take_folded(&c->text, c->folding);
	if ((point == 0x418 || point == 0x438) && take_pair(&c->text, "\xcc\x86")) {
		return point + 1;
	}
	if ((point == 'L' || point == 'l') && take_pair(&c->text, "\xc2\xb7")) {
		return point == 'L' ? 0x13f : 0x140;
	}
	return point;
}

/* 0 at the end */
static int32_t next_weight(struct cursor *c, enum level level)
{
	if (level == CODE_POINTS) {
		return c->text.at < c->text.end ? 1 + take_folded(&c->text, c->folding) : 0;
	}
	for (;;) {
		while (c->elements == NULL || *c->elements == 0) {
			if (c->text.at == c->text.end) {
				return 0;
			}
			c->point = take_contracted(c);
			c->elements = elements_of(c->point);
		}
		const int32_t element = *c->elements++;
		const int32_t rank = element >> VARIANT_BITS;
		if (level == VARIANTS) {
			return 1 + element % (1 << VARIANT_BITS);
		}
		if (level == ACCENTS) {
			return rank < FIRST_BASE ? 1 + rank : 1;
		}
		if (rank >= FIRST_BASE) {
			return rank << POINT_BITS | (rank == OTHER_SYMBOL || rank == OTHER_LETTER ? c->point : 0);
		}
	}
}

/* Returns how many bytes at the start can't decide. The last equal one stays, because it may begin a contraction. */
static int equal_ascii(const char *first, const char *second, int size)
{
	int count = 0;
	while (count < size && first[count] == second[count] && (unsigned char)first[count] < 0x80) {
		count++;
	}
	return count > 0 ? count - 1 : 0;
}

/*
 * Decides by the first letters of ASCII that differ in more than their case, or returns 0. No character of ASCII continues another one
 * or ends a contraction, so what lies before them has the same letters in both texts.
 */
static int compare_ascii(int first_size, const unsigned char *first, int second_size, const unsigned char *second)
{
	const int size = first_size < second_size ? first_size : second_size;
	for (int i = 0; i < size; i++) {
		if (first[i] != second[i]) {
			if ((first[i] | second[i]) >= 0x80) {
				return 0;
			}
			const int a = table[first[i]][0] >> VARIANT_BITS;
			const int b = table[second[i]][0] >> VARIANT_BITS;
			if (a != b || a == 0) {
				return a == 0 || b == 0 ? 0 : a - b;
			}
			if (i + 1 < size && (first[i + 1] | second[i + 1]) >= 0x80) {
				return 0;
			}
		}
	}
	if (first_size == second_size) {
		return 0;
	}
	const unsigned char next = first_size > size ? first[size] : second[size];
	return next < 0x80 && table[next][0] != 0 ? first_size - second_size : 0;
}

static int compare(enum folding folding, int first_size, const char *first, int second_size, const char *second)
{
	if (first_size == 0 || second_size == 0 || (first_size == second_size && memcmp(first, second, (size_t)first_size) == 0)) {
		return first_size - second_size;
	}
	const int quick = compare_ascii(first_size, (const unsigned char *)first, second_size, (const unsigned char *)second);
	if (quick != 0) {
		return quick;
	}
	const int start = equal_ascii(first, second, first_size < second_size ? first_size : second_size);
	for (enum level level = LETTERS; level <= CODE_POINTS; level++) {
		struct cursor a = { .text = { first + start, first + first_size }, .folding = folding };
		struct cursor b = { .text = { second + start, second + second_size }, .folding = folding };
		int32_t weight;
		do {
			weight = next_weight(&a, level);
			const int32_t order = weight - next_weight(&b, level);
			if (order != 0) {
				return order;
			}
		} while (weight != 0);
	}
	return 0;
}

int unicode_collation(void *unused, int first_size, const void *first, int second_size, const void *second)
{
	(void)unused;
	return compare(FOLDS_NOTHING, first_size, first, second_size, second);
}

int unicode_nocase_collation(void *unused, int first_size, const void *first, int second_size, const void *second)
{
	(void)unused;
	return compare(FOLDS_ASCII, first_size, first, second_size, second);
}

int citext_collation(void *unused, int first_size, const void *first, int second_size, const void *second)
{
	(void)unused;
	return compare(FOLDS_ALL, first_size, first, second_size, second);
}
