#ifndef DQLITE4J_CHARACTERS_H
#define DQLITE4J_CHARACTERS_H

/* Reads texts that may contain any bytes, regardless of the locale. */

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

struct reader {
	const char *at;
	const char *end;
};

static inline bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

static inline char ascii_lower(char c)
{
	return c >= 'A' && c <= 'Z' ? (char)(c + ('a' - 'A')) : c;
}

static inline bool is_hex_digit(char c)
{
	return is_digit(c) || (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'f');
}

/* Whether a byte of UTF-8 is not the first of its character */
static inline bool is_continuation(char c)
{
	return (c & 0xc0) == 0x80;
}

static inline size_t bytes_left(const struct reader *r)
{
	return (size_t)(r->end - r->at);
}

/* 0 at the end */
static inline char peek(const struct reader *r)
{
	return r->at < r->end ? *r->at : '\0';
}

static inline bool take(struct reader *r, char c)
{
	if (r->at >= r->end || *r->at != c) {
		return false;
	}
	r->at++;
	return true;
}

/* For a short word, a loop is quicker than a call of the C library. */
static inline bool take_word(struct reader *r, const char *word)
{
	const char *at = r->at;
	for (; *word != '\0'; word++, at++) {
		if (at == r->end || *at != *word) {
			return false;
		}
	}
	r->at = at;
	return true;
}

static inline bool take_one_of(struct reader *r, const char *characters)
{
	const bool found = peek(r) != '\0' && strchr(characters, *r->at) != NULL;
	r->at += found;
	return found;
}

/* Returns -1, 1, or 0 if there is none. */
static inline int take_sign(struct reader *r)
{
	return take(r, '-') ? -1 : take(r, '+');
}

/* Returns how many there were. */
static inline int64_t take_digits(struct reader *r)
{
	const char *start = r->at;
	while (is_digit(peek(r))) {
		r->at++;
	}
	return r->at - start;
}

static inline bool take_blanks(struct reader *r)
{
	const char *start = r->at;
	while (peek(r) == ' ' || (peek(r) >= '\t' && peek(r) <= '\r')) {
		r->at++;
	}
	return r->at > start;
}

/* Takes up to a number of characters of UTF-8. */
static inline void take_characters(struct reader *r, int count)
{
	for (; count > 0 && r->at < r->end; count--) {
		do {
			r->at++;
		} while (is_continuation(peek(r)));
	}
}

static inline bool is_blank_to_end(struct reader *r)
{
	take_blanks(r);
	return r->at == r->end;
}

/* A byte that is not part of a valid character is this plus its value. */
enum { STRAY_BYTE = 0x110000 };

/* The reader is not at its end. */
static inline int32_t take_point(struct reader *r)
{
	static const int32_t least[] = { 0, 0x80, 0x800, 0x10000 };
	const int32_t first = (unsigned char)*r->at++;
	if (first < 0x80) {
		return first;
	}
	const size_t more = first >= 0xf0 ? 3 : first >= 0xe0 ? 2 : 1;
	if (first < 0xc0 || first >= 0xf8 || bytes_left(r) < more) {
		return STRAY_BYTE + first;
	}
	int32_t point = first & (0x3f >> more);
	for (size_t i = 0; i < more; i++) {
		if (!is_continuation(r->at[i])) {
			return STRAY_BYTE + first;
		}
		point = point << 6 | (r->at[i] & 0x3f);
	}
	if (point < least[more] || point >= STRAY_BYTE) {
		return STRAY_BYTE + first;
	}
	r->at += more;
	return point;
}

#endif
