#include "json_syntax.h"

#include <endian.h>

enum { DEEPEST = 1000 };

struct outline {
	const char *text;
	struct json_part *parts;
	int room;
	int count;
};

static void add_part(struct outline *outline, const char *start)
{
	if (outline->count < outline->room) {
		outline->parts[outline->count] = (struct json_part){ (int)(start - outline->text), 0, 1 };
	}
	outline->count++;
}

static void close_part(struct outline *outline, int index, const char *end)
{
	if (index < outline->room) {
		outline->parts[index].length = (int)(end - outline->text) - outline->parts[index].start;
		outline->parts[index].size = outline->count - index;
	}
}

static inline void take_json_blanks(struct reader *r)
{
	while (r->at < r->end && (unsigned char)*r->at <= ' ' && (*r->at == ' ' || *r->at == '\t' || *r->at == '\n' || *r->at == '\r')) {
		r->at++;
	}
}

static bool take_escape(struct reader *r)
{
	if (!take(r, 'u')) {
		return take_one_of(r, "\"\\/bfnrt");
	}
	for (int i = 0; i < 4; i++, r->at++) {
		if (!is_hex_digit(peek(r))) {
			return false;
		}
	}
	return true;
}

/* Skips what is no quote, backslash or control character, eight bytes at a time. It may stop before the last seven. */
static inline void skip_plain_characters(struct reader *r)
{
	const uint64_t each = 0x0101010101010101;
	for (uint64_t bytes; bytes_left(r) >= sizeof bytes; r->at += sizeof bytes) {
		memcpy(&bytes, r->at, sizeof bytes);
		bytes = le64toh(bytes);
		/* A byte below 128 that is one of them borrows. That can only falsify the bytes after the first such. */
		const uint64_t borrows = ((bytes ^ each * '"') - each) | ((bytes ^ each * '\\') - each) | (bytes - each * ' ');
		const uint64_t found = borrows & ~bytes & each * 0x80;
		if (found != 0) {
			r->at += __builtin_ctzll(found) / 8;
			return;
		}
	}
}

static inline bool take_rest_of_string(struct reader *r)
{
	for (skip_plain_characters(r); (unsigned char)peek(r) >= ' '; skip_plain_characters(r)) {
		const char next = *r->at++;
		if (next == '"') {
			return true;
		}
		if (next == '\\' && !take_escape(r)) {
			break;
		}
	}
	return false;
}

static bool take_number(struct reader *r)
{
	take(r, '-');
	if ((!take(r, '0') && take_digits(r) == 0) || (take(r, '.') && take_digits(r) == 0)) {
		return false;
	}
	if (take(r, 'e') || take(r, 'E')) {
		take_sign(r);
		return take_digits(r) > 0;
	}
	return true;
}

static bool take_scalar(struct reader *r)
{
	return take(r, '"') ? take_rest_of_string(r)
			    : take_word(r, "true") || take_word(r, "false") || take_word(r, "null") || take_number(r);
}

static bool take_key(struct reader *r, struct outline *outline)
{
	take_json_blanks(r);
	add_part(outline, r->at);
	if (!take(r, '"') || !take_rest_of_string(r)) {
		return false;
	}
	take_json_blanks(r);
	return take(r, ':');
}

/* With all calls inlined, the reader stays in registers. */
__attribute__((flatten)) int json_read(struct reader text, struct json_part *parts, int room)
{
	struct outline outline = { text.at, parts, room, 0 };
	int open[DEEPEST];
	char closers[DEEPEST];
	int depth = 0;
	do {
		take_json_blanks(&text);
		add_part(&outline, text.at);
		if (take(&text, '[') || take(&text, '{')) {
			if (depth == DEEPEST) {
				return 0;
			}
			open[depth] = outline.count - 1;
			closers[depth++] = text.at[-1] == '[' ? ']' : '}';
			take_json_blanks(&text);
			if (peek(&text) != closers[depth - 1]) {
				continue;
			}
		} else if (take_scalar(&text)) {
			close_part(&outline, outline.count - 1, text.at);
		} else {
			return 0;
		}
		for (take_json_blanks(&text); depth > 0 && take(&text, closers[depth - 1]); depth--) {
			close_part(&outline, open[depth - 1], text.at);
			take_json_blanks(&text);
		}
		if (depth == 0) {
			return text.at == text.end ? outline.count : 0;
		}
		if (!take(&text, ',')) {
			return 0;
		}
	} while (closers[depth - 1] == ']' || take_key(&text, &outline));
	return 0;
}

bool json_is_valid(struct reader text)
{
	return json_read(text, NULL, 0) > 0;
}
