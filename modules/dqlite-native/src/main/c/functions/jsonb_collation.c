#include "jsonb_collation.h"

#include <stdbool.h>
#include <string.h>

/* Reads a text without the zeros at the end of its fractions. */
struct reader {
	const unsigned char *text;
	int length;
	int position;
	bool is_quoted;
	bool is_escaped;
	/* Where the zeros of the current fraction begin, or its point if it has only those. */
	int zeros;
	int behind_zeros;
};

static void find_zeros(struct reader *r)
{
	r->zeros = r->position;
	r->behind_zeros = r->position + 1;
	while (r->behind_zeros < r->length && r->text[r->behind_zeros] >= '0' && r->text[r->behind_zeros] <= '9') {
		if (r->text[r->behind_zeros++] != '0') {
			r->zeros = r->behind_zeros;
		}
	}
}

/* Takes the next byte that counts, or returns -1 at the end. */
static int next_byte(struct reader *r)
{
	while (r->position < r->length) {
		const unsigned char next = r->text[r->position];
		if (next == '.' && !r->is_quoted) {
			find_zeros(r);
		}
		if (r->position == r->zeros && r->behind_zeros > r->position) {
			r->position = r->behind_zeros;
			continue;
		}
		r->position++;
		r->is_quoted ^= next == '"' && !r->is_escaped;
		r->is_escaped = r->is_quoted && next == '\\' && !r->is_escaped;
		return next;
	}
	return -1;
}

int jsonb_collation(void *unused, int length_a, const void *a, int length_b, const void *b)
{
	(void)unused;
	if (length_a == length_b && (length_a == 0 || memcmp(a, b, (size_t)length_a) == 0)) {
		return 0;
	}
	struct reader first = { .text = a, .length = length_a, .zeros = -1 };
	struct reader second = { .text = b, .length = length_b, .zeros = -1 };
	for (;;) {
		const int left = next_byte(&first);
		const int right = next_byte(&second);
		if (left != right || left < 0) {
			return left - right;
		}
	}
}

uint64_t jsonb_mix(uint64_t hash, const char *text, int length, uint64_t (*mix)(uint64_t hash, uint64_t word))
{
	struct reader all = { .text = (const unsigned char *)text, .length = length, .zeros = -1 };
	for (int next = 0; next >= 0;) {
		next = next_byte(&all);
		hash = mix(hash, (uint64_t)next);
	}
	return hash;
}
