#include "collations.h"

#include "functions/collation.h"
#include "functions/decimal_functions.h"
#include "functions/jsonb_collation.h"
#include "rows/btree_rows.h"

static uint64_t mix_points(uint64_t hash, struct reader text, enum folding folding)
{
	while (text.at < text.end) {
		hash = btree_rows_mix(hash, (uint64_t)take_folded(&text, folding));
	}
	return btree_rows_mix(hash, UINT64_MAX);
}

static uint64_t mix_nocase(uint64_t hash, const char *text, int length)
{
	return mix_points(hash, (struct reader){ text, text + length }, FOLDS_ASCII);
}

static uint64_t mix_citext(uint64_t hash, const char *text, int length)
{
	return mix_points(hash, (struct reader){ text, text + length }, FOLDS_ALL);
}

/* 1, 1.0 and 1e0 are equal. */
static uint64_t mix_decimal(uint64_t hash, const char *text, int length)
{
	struct decimal number;
	char plain[DECIMAL_TEXT_SIZE];
	if (length > 0 && decimal_of_text(&number, text, (size_t)length) == DECIMAL_VALID) {
		text = plain;
		length = decimal_to_text(&number, plain);
		if (number.scale > 0) {
			while (plain[length - 1] == '0') {
				length--;
			}
			length -= plain[length - 1] == '.';
		}
	}
	return mix_points(hash, (struct reader){ text, text + length }, FOLDS_NOTHING);
}

static uint64_t mix_jsonb(uint64_t hash, const char *text, int length)
{
	return jsonb_mix(hash, text, length, btree_rows_mix);
}

/* The edit same-equality of SQLite relies on the equality of dqlite_unicode too. */
static const struct known_collation collations[] = {
	{ "dqlite_unicode", unicode_collation, NULL },
	{ "dqlite_unicode_nocase", unicode_nocase_collation, mix_nocase },
	{ "dqlite_citext", citext_collation, mix_citext },
	{ "dqlite_decimal", decimal_collation, mix_decimal },
	{ "dqlite_jsonb", jsonb_collation, mix_jsonb },
};

int collations_register(sqlite3 *conn)
{
	int rv = SQLITE_OK;
	for (size_t i = 0; i < sizeof collations / sizeof *collations && rv == SQLITE_OK; i++) {
		rv = btree_rows_add_collation(conn, &collations[i]);
	}
	return rv;
}
