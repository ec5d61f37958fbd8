#include "json_syntax.h"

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
		outline->parts[outline->count] = (struct json_part){ (int)(start - outline->text), 1 };
	}
	outline->count++;
}

static void close_part(struct outline *outline, int index)
{
	if (index < outline->room) {
		outline->parts[index].size = outline->count - index;
	}
}

static inline void take_json_blanks(struct reader *r)
{
	while (r->at < r->end && (*r->at == ' ' || *r->at == '\t' || *r->at == '\n' || *r->at == '\r')) {
		r->at++;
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

int json_read(struct reader text, struct json_part *parts, int room)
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
		} else if (!take_scalar(&text)) {
			return 0;
		}
		for (take_json_blanks(&text); depth > 0 && take(&text, closers[depth - 1]); depth--) {
			close_part(&outline, open[depth - 1]);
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
