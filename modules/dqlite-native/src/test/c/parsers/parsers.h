#ifndef DQLITE4J_PARSERS_H
#define DQLITE4J_PARSERS_H

/* Our parsers, in one form for the tests of damaged input and for the fuzzer. */

#include <stddef.h>

#include "support/random.h"

enum { LARGEST_INPUT = 1 << 16 };

struct input {
	size_t size;
	uint8_t bytes[LARGEST_INPUT];
};

struct parser {
	/* Writes a sound input into an empty one. */
	void (*make_sample)(struct input *input, struct random *random);

	/* Takes any bytes, uses what the parser makes of them, and asserts that it is right. Returns whether they were accepted. */
	bool (*accepts)(const uint8_t *bytes, size_t size);
};

extern const struct parser snapshot_parser, table_parser, entry_parser, segment_parser, request_parser;

/* These append. The second writes a number of up to 8 bytes in little-endian order, and the third fills up to a word. */
void put_bytes(struct input *input, const void *bytes, size_t size);
void put_number(struct input *input, uint64_t number, size_t size);
void put_text(struct input *input, const char *text);

/* Requires that the parser accepts its samples, and gives it so many damaged ones. */
void try_damaged_samples(const struct parser *parser, unsigned count, struct random *random);

#endif
