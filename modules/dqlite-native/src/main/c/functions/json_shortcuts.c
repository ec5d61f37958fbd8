#include "json_shortcuts.h"

#include "json_document.h"

/* A search gives a part, or one of these. */
enum { MISSING = -1, UNKNOWN = -2 };

/* PostgreSQL prints such a number as it is, unless it has an exponent or is a negative zero. */
enum { LONGEST_NUMBER = 100 };

/* SQLite reads some keys as paths, and the driver escapes others. */
static bool read_key(sqlite3_context *context, sqlite3_value *value, struct reader *key)
{
	if (!argument_if_text(context, value, key) || key->at == key->end || *key->at == '$' || *key->at == '[') {
		return false;
	}
	for (const char *at = key->at; at < key->end; at++) {
		if ((unsigned char)*at < ' ' || *at == '"' || *at == '\\') {
			return false;
		}
	}
	return true;
}

/* Returns the part if it is a string that equals the key. The key has no quote, so the string's last one ends the loop. */
static int match(const struct document *d, int part, struct reader key)
{
	const char *at = text_from(d, part).at;
	if (*at++ != '"') {
		return MISSING;
	}
	while (take(&key, *at)) {
		at++;
	}
	return *at == '\\' ? UNKNOWN : *at == '"' && key.at == key.end ? part : MISSING;
}

/* Searches the keys of an object, or the items of an array. As in SQLite, the first of a repeated key counts. */
static int search(const struct document *d, int parent, struct reader key)
{
	const bool is_object = kind(d, parent) == '{';
	int found = MISSING;
	for (int i = parent + 1; i < behind(d, parent) && found == MISSING; i = behind(d, i + is_object)) {
		found = match(d, i, key);
	}
	return found;
}

static int follow(sqlite3_context *context, const struct document *d, int count, sqlite3_value **keys)
{
	int part = 0;
	for (int i = 0; i < count && part != UNKNOWN; i++) {
		struct reader key;
		if (!read_key(context, keys[i], &key)) {
			part = UNKNOWN;
		} else if (part != MISSING && kind(d, part) == '{') {
			const int found = search(d, part, key);
			part = found < 0 ? found : found + 1;
		} else if (part != MISSING) {
			/* In a path, such a key may be a position. */
			part = kind(d, part) == '[' && (is_digit(*key.at) || *key.at == '-') ? UNKNOWN : MISSING;
		}
	}
	return part;
}

static struct reader text_of(const struct document *d, int part)
{
	struct reader text = text_from(d, part);
	text.end = text.at + d->parts[part].length;
	return text;
}

static bool is_plain_number(struct reader text)
{
	if (bytes_left(&text) > LONGEST_NUMBER || take_word(&text, "-0")) {
		return false;
	}
	take(&text, '-');
	take_digits(&text);
	take(&text, '.');
	take_digits(&text);
	return text.at == text.end;
}

static void return_scalar(sqlite3_context *context, struct reader json)
{
	if (take(&json, '"')) {
		json.end--;
		if (memchr(json.at, '\\', bytes_left(&json)) == NULL) {
			call_returns_copy(context, json);
		}
	} else if (*json.at == 'n') {
		sqlite3_result_int(context, 0);
	} else if (*json.at == 't' || *json.at == 'f' || is_plain_number(json)) {
		call_returns_copy(context, json);
	}
}

static void select_part(sqlite3_context *context, int count, sqlite3_value **arguments, void (*give)(sqlite3_context *, struct reader))
{
	struct document d;
	if (count == 0 || !read_document(&d, context, arguments[0])) {
		return;
	}
	const int part = follow(context, &d, count - 1, arguments + 1);
	if (part == MISSING) {
		sqlite3_result_int(context, 0);
	} else if (part != UNKNOWN) {
		give(context, text_of(&d, part));
	}
	free_document(&d);
}

void quick_json_part(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	select_part(context, count, arguments, call_returns_copy);
}

void quick_json_text(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	select_part(context, count, arguments, return_scalar);
}

void quick_json_has(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	(void)count;
	struct reader key;
	struct document d;
	if (!read_key(context, arguments[1], &key) || !read_document(&d, context, arguments[0])) {
		return;
	}
	const int found = kind(&d, 0) == '"' ? match(&d, 0, key) : search(&d, 0, key);
	if (found != UNKNOWN) {
		sqlite3_result_int(context, found != MISSING);
	}
	free_document(&d);
}
