#include "statement_text.h"

#include <sqlite3.h>
#include <string.h>

bool text_begins_with(const char *sql, const char *keyword)
{
	return sqlite3_strnicmp(sql + strspn(sql, " \t\r\n"), keyword, (int)strlen(keyword)) == 0;
}

static bool is_digit(char c)
{
	return c >= '0' && c <= '9';
}

static bool is_in_word(char c)
{
	return is_digit(c) || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z') || c == '_' || c == '$' || (c & 0x80) != 0;
}

/* Returns 0 unless a complete character begins there. */
static size_t character_length(const char *text)
{
	const unsigned char first = (unsigned char)*text;
	const size_t length = first < 0x80 ? 1 : first < 0xc2 ? 0 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : first < 0xf5 ? 4 : 0;
	for (size_t i = 1; i < length; i++) {
		if ((text[i] & 0xc0) != 0x80) {
			return 0;
		}
	}
	return length;
}

/* Appends the characters that fit, and one space for any run of spaces and control characters. */
static void append(char *line, size_t size, const char *text, const char *end)
{
	size_t used = strlen(line);
	while (text < end) {
		const size_t length = character_length(text);
		if (used + (length > 0 ? length : 1) >= size) {
			break;
		}
		if (length > 0 && (unsigned char)*text > ' ' && *text != 0x7f) {
			memcpy(line + used, text, length);
			used += length;
		} else if (used > 0 && line[used - 1] != ' ') {
			line[used++] = ' ';
		}
		text += length > 0 ? length : 1;
	}
	line[used] = '\0';
}

void text_as_line(char *line, size_t size, const char *text)
{
	line[0] = '\0';
	append(line, size, text, text + strlen(text));
}

static const char *after(const char *text, const char *end)
{
	const char *found = strstr(text, end);
	return found != NULL ? found + strlen(end) : text + strlen(text);
}

static const char *after_string(const char *sql)
{
	while (*sql == '\'') {
		sql = after(sql + 1, "'");
	}
	return sql;
}

static const char *after_number(const char *sql)
{
	do {
		sql++;
	} while (is_in_word(*sql) || *sql == '.' || ((*sql == '+' || *sql == '-') && (sql[-1] | 0x20) == 'e'));
	return sql;
}

/* Returns the end of the first token, and what stands for it if it is not shown. */
static const char *after_token(const char *sql, const char **instead)
{
	*instead = "?";
	if (*sql == '\'' || ((*sql | 0x20) == 'x' && sql[1] == '\'')) {
		return after_string(*sql == '\'' ? sql : sql + 1);
	}
	if (is_digit(*sql) || (*sql == '.' && is_digit(sql[1]))) {
		return after_number(sql);
	}
	*instead = " ";
	if (sql[0] == '-' && sql[1] == '-') {
		return after(sql, "\n");
	}
	if (sql[0] == '/' && sql[1] == '*') {
		return after(sql + 2, "*/");
	}
	*instead = NULL;
	if (*sql == '"' || *sql == '`' || *sql == '[') {
		return after(sql + 1, (char[]){ *sql == '[' ? ']' : *sql, '\0' });
	}
	const char *end = sql + 1;
	while ((is_in_word(*sql) || *sql == '?') && is_in_word(*end)) {
		end++;
	}
	return end;
}

void text_without_values(char *line, size_t size, const char *sql)
{
	line[0] = '\0';
	while (*sql != '\0') {
		const char *instead;
		const char *end = after_token(sql, &instead);
		if (instead != NULL) {
			append(line, size, instead, instead + 1);
		} else {
			append(line, size, sql, end);
		}
		sql = end;
	}
}
