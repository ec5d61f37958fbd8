#include "json_syntax.h"

enum { DEEPEST = 1000 };

static void take_json_blanks(struct reader *r)
{
	while (take_one_of(r, " \t\n\r")) {
	}
}

static bool take_word(struct reader *r, const char *word)
{
	const bool found = bytes_left(r) >= strlen(word) && memcmp(r->at, word, strlen(word)) == 0;
	r->at += found ? strlen(word) : 0;
	return found;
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

static bool take_rest_of_string(struct reader *r)
{
	while ((unsigned char)peek(r) >= ' ') {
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
	if (take_one_of(r, "eE")) {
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

static bool take_key(struct reader *r)
{
	take_json_blanks(r);
	if (!take(r, '"') || !take_rest_of_string(r)) {
		return false;
	}
	take_json_blanks(r);
	return take(r, ':');
}

bool json_is_valid(struct reader text)
{
	char closers[DEEPEST];
	int depth = 0;
	do {
		take_json_blanks(&text);
		if (take_one_of(&text, "[{")) {
			if (depth == DEEPEST) {
				return false;
			}
			closers[depth++] = text.at[-1] == '[' ? ']' : '}';
			take_json_blanks(&text);
			if (peek(&text) != closers[depth - 1]) {
				continue;
			}
		} else if (!take_scalar(&text)) {
			return false;
		}
		for (take_json_blanks(&text); depth > 0 && take(&text, closers[depth - 1]); depth--) {
			take_json_blanks(&text);
		}
		if (depth == 0) {
			return text.at == text.end;
		}
		if (!take(&text, ',')) {
			return false;
		}
	} while (closers[depth - 1] == ']' || take_key(&text));
	return false;
}
