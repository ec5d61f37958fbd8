#include <assert.h>
#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "parsers.h"

enum { WORD = 8, DAMAGES_OF_A_SAMPLE = 25 };

void put_bytes(struct input *input, const void *bytes, size_t size)
{
	assert(size <= LARGEST_INPUT - input->size);
	memcpy(input->bytes + input->size, bytes, size);
	input->size += size;
}

void put_number(struct input *input, uint64_t number, size_t size)
{
	number = htole64(number);
	put_bytes(input, &number, size);
}

void put_text(struct input *input, const char *text)
{
	put_bytes(input, text, strlen(text));
	put_number(input, 0, WORD - strlen(text) % WORD);
}

/* Most of an input is the content of pages, whose bytes repeat in the samples. The structure is where they do not. */
static size_t some_place(const struct input *input, struct random *random)
{
	size_t at = random_below(random, input->size);
	while (at > WORD && at + 1 < input->size && memcmp(input->bytes + at - WORD, input->bytes + at - WORD + 1, WORD) == 0) {
		at++;
	}
	return one_in(random, 4) ? at % 64 : at;
}

static void damage(struct input *input, struct random *random)
{
	static const uint64_t limits[] = { 0, 1, 511, 512, 513, 4095, 4096, 4097, 0xffff, INT32_MAX, 1u << 31, UINT32_MAX, 1ull << 42, UINT64_MAX };
	const size_t at = some_place(input, random);
	const size_t width = (size_t)2 << random_below(random, 3);
	const size_t field = at / width * width;
	const size_t other = some_place(input, random) / width * width;
	const uint64_t limit = htole64(limits[random_below(random, sizeof limits / sizeof *limits)]);
	if (one_in(random, 8)) {
		input->size = at;
	} else if (one_in(random, 10)) {
		put_number(input, random_word(random), 1 + random_below(random, WORD));
	} else if (one_in(random, 3)) {
		input->bytes[at] ^= (uint8_t)(1 << random_below(random, 8));
	} else if (field + width <= input->size && other + width <= input->size) {
		memmove(input->bytes + field, one_in(random, 3) ? (const void *)(input->bytes + other) : &limit, width);
	}
}

/* In a block of its exact size, so that AddressSanitizer sees a read behind the end. */
static bool accepts(const struct parser *parser, const struct input *input)
{
	uint8_t *bytes = memcpy(malloc(input->size), input->bytes, input->size);
	const bool is_accepted = parser->accepts(bytes, input->size);
	free(bytes);
	return is_accepted;
}

void try_damaged_samples(const struct parser *parser, unsigned count, struct random *random)
{
	static struct input sample;
	static struct input damaged;
	unsigned refused = 0;
	for (unsigned i = 0; i < count; i++) {
		if (i % DAMAGES_OF_A_SAMPLE == 0) {
			sample.size = 0;
			parser->make_sample(&sample, random);
			assert(accepts(parser, &sample));
		}
		damaged.size = 0;
		put_bytes(&damaged, sample.bytes, sample.size);
		do {
			damage(&damaged, random);
		} while (damaged.size > 0 && one_in(random, 3));
		refused += !accepts(parser, &damaged);
	}
	assert(refused > 0);
}
