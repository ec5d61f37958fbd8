#ifndef DQLITE4J_PATTERN_BOUNDS_IMPL_H
#define DQLITE4J_PATTERN_BOUNDS_IMPL_H

/*
 * Implements the part of kept_plans.h that lets one program serve all prefixes of a GLOB.
 *
 * For name GLOB ? and 'ab*', SQLite searches name >= 'ab' AND name < 'ac'. Here it searches
 * name >= dqlite_prefix_start(?) AND name < dqlite_prefix_end(?), and tests the pattern on each row.
 */

enum pattern_prefix {
	/* SQLite searches no range. */
	PREFIX_NONE,
	PREFIX_COMPUTED,
	/* SQLite may build the prefix into the program. */
	PREFIX_BUILT_IN,
};

typedef struct PatternUse {
	/* with the escape character at the end, as from sqlite3IsLikeFunction */
	char wildcards[4];
	u8 isGlob;
	/* Anything else may be a number, which matches as a text but sorts before all texts. */
	u8 matchesTexts;
} PatternUse;

static PatternUse patternUseOf(sqlite3 *db, Expr *call)
{
	PatternUse use = { { 0 }, 0, 0 };
	int ignoresCase;
	const Expr *matched = call->x.pList->a[1].pExpr;
	use.isGlob = sqlite3IsLikeFunction(db, call, &ignoresCase, use.wildcards) && !ignoresCase && use.wildcards[0] == '*' &&
		     use.wildcards[3] == 0;
	use.matchesTexts = matched->op == TK_COLUMN && sqlite3ExprAffinity(matched) == SQLITE_AFF_TEXT && matched->y.pTab != NULL &&
			   !IsVirtual(matched->y.pTab);
	return use;
}

/* Returns the bytes of a character, or 0 if GLOB could take other bytes for the same one. */
static int patternCharacterLength(const u8 *text, int available)
{
	if (text[0] < 0x80) {
		return 1;
	}
	const int expected = text[0] < 0xc2 ? 0 : text[0] < 0xe0 ? 2 : text[0] < 0xf0 ? 3 : text[0] < 0xf5 ? 4 : 0;
	u32 character = text[0] & (0x7fu >> expected);
	int length = 1;
	while (length < available && length <= expected && (text[length] & 0xc0) == 0x80) {
		character = character << 6 | (text[length++] & 0x3f);
	}
	const u32 least = expected == 4 ? 0x10000 : expected == 3 ? 0x800 : 0x80;
	const int isReplaced = (character >= 0xd800 && character <= 0xdfff) || (character >= 0xfffd && character <= 0xffff);
	return length == expected && character >= least && !isReplaced ? length : 0;
}

static int patternPrefixLength(const u8 *glob, int available)
{
	int length = 0;
	/* strchr also finds the zero that ends a text. */
	while (length < available && strchr("*?[", glob[length]) == NULL) {
		const int character = patternCharacterLength(glob + length, available - length);
		if (character == 0) {
			break;
		}
		length += character;
	}
	return length;
}

static enum pattern_prefix patternPrefixOf(const PatternUse *use, const Mem *pattern)
{
	const u8 *text = (const u8 *)pattern->z;
	if (sqlite3_value_type((Mem *)pattern) != SQLITE_TEXT || pattern->n == 0 || memchr(use->wildcards, text[0], 3) != NULL) {
		return PREFIX_NONE;
	}
	const int mayBeNumber = text[0] <= '9' && !use->matchesTexts;
	return use->isGlob && !mayBeNumber && patternPrefixLength(text, pattern->n) > 0 ? PREFIX_COMPUTED : PREFIX_BUILT_IN;
}

/* The user data is what to add to the last byte, which is at most 0xbf. */
static void patternBound(sqlite3_context *context, int count, sqlite3_value **arguments)
{
	UNUSED_PARAMETER(count);
	const u8 *glob = sqlite3_value_text(arguments[0]);
	const int length = glob != NULL ? patternPrefixLength(glob, sqlite3_value_bytes(arguments[0])) : 0;
	assert(glob == NULL || length > 0);
	u8 *bound = length > 0 ? sqlite3_malloc(length + 1) : NULL;
	if (bound == NULL) {
		sqlite3_result_error_nomem(context);
		return;
	}
	memcpy(bound, glob, (size_t)length);
	bound[length - 1] += (u8)SQLITE_PTR_TO_INT(sqlite3_user_data(context));
	bound[length] = 0;
	sqlite3_result_text(context, (char *)bound, length, sqlite3_free);
}

static void keptPlansRegisterFunctions(void)
{
	/* No statement can name an internal function. */
	static FuncDef functions[] = {
		FUNCTION2(dqlite_prefix_start, 1, 0, 0, patternBound, SQLITE_FUNC_INTERNAL),
		FUNCTION2(dqlite_prefix_end, 1, 1, 0, patternBound, SQLITE_FUNC_INTERNAL),
	};
	sqlite3InsertBuiltinFuncs(functions, ArraySize(functions));
}

static void patternReplaceBound(Parse *parse, Expr **bound, char *function, const Expr *pattern)
{
	Token name;
	sqlite3TokenInit(&name, function);
	sqlite3ExprDelete(parse->db, *bound);
	*bound = sqlite3ExprFunction(parse, sqlite3ExprListAppend(parse, NULL, sqlite3ExprDup(parse->db, pattern, 0)), &name, 0);
}

static int keptPlansComputeBounds(Parse *parse, Expr *call, Expr **lower, Expr **upper)
{
	const Expr *pattern = sqlite3ExprSkipCollate(call->x.pList->a[0].pExpr);
	if (!keptPlansAreUsed(parse->db) || pattern->op != TK_VARIABLE) {
		return 0;
	}
	const PatternUse use = patternUseOf(parse->db, call);
	if (patternPrefixOf(&use, &parse->pReprepare->aVar[pattern->iColumn - 1]) != PREFIX_COMPUTED) {
		return 0;
	}
	patternReplaceBound(parse, lower, "dqlite_prefix_start", pattern);
	patternReplaceBound(parse, upper, "dqlite_prefix_end", pattern);
	return 1;
}

static void keptPlansCastBound(Vdbe *program, u32 passCounter, int bound)
{
	/* The lowest bit is the value that the counter has in the pass over blobs, and the others are its register. */
	const int skip = sqlite3VdbeAddOp1(program, (passCounter & 1) != 0 ? OP_IfNot : OP_If, (int)(passCounter >> 1));
	sqlite3VdbeAddOp2(program, OP_Cast, bound, SQLITE_AFF_BLOB);
	sqlite3VdbeJumpHere(program, skip);
}

#endif
