#include "regex_matcher.h"

#include "function_calls.h"

enum { MOST_INSTRUCTIONS = 10000, MOST_GROUPS = 99, MOST_DEPTH = 5 * MOST_GROUPS, MOST_STEPS = 100000000 };

enum { CLASS, RANGE, START, END, JUMP, FORK, GROUP, EITHER, LONGEST, SHORTEST };

enum field { OP, FIRST, SECOND, FIELDS };

enum goal { SEARCH, ENDS, TEST };

/* Of bytes of the text, or of instructions; without its end */
struct span {
	int from;
	int to;
};

struct path {
	int next;
	int start;
};

struct matcher {
	const unsigned char *program;
	int instructions;
	const char *text;
	int length;
	struct span groups[MOST_GROUPS + 1];
	struct path *paths; /* by ascending start */
	struct path *moved;
	int path_count;
	int *open;
	int *visited; /* for each instruction, the last round that has reached it */
	int round;
	bool *ends; /* for each byte of the text */
	int64_t steps;
	const char *failure;
};

static bool require(struct matcher *m, bool condition)
{
	if (!condition && m->failure == NULL) {
		m->failure = "[2201B] This is not a compiled regular expression: leave such calls to the driver";
	}
	return m->failure == NULL;
}

static bool spend(struct matcher *m, int steps)
{
	m->steps += steps;
	if (m->steps > MOST_STEPS) {
		m->failure = "[2201B] A regular expression needs more than 100 million steps for one text: simplify it, or shorten the text";
	}
	return m->failure == NULL;
}

/* Never negative */
static int word(struct matcher *m, int index, enum field field)
{
	if (!require(m, index < m->instructions)) {
		return 0;
	}
	const unsigned char *bytes = m->program + 4 * ((size_t)index * FIELDS + field);
	return require(m, bytes[0] == 0) ? bytes[1] << 16 | bytes[2] << 8 | bytes[3] : 0;
}

static bool contains(struct matcher *m, int index, int32_t point)
{
	for (int low = word(m, index, FIRST), high = word(m, index, SECOND); low < high;) {
		const int middle = (low + high) / 2;
		if (point < word(m, middle, FIRST)) {
			high = middle;
		} else if (point > word(m, middle, SECOND)) {
			low = middle + 1;
		} else {
			return true;
		}
	}
	return false;
}

/* Moves a position over a character, and returns that; -1 at the end. */
static int32_t take_at(const struct matcher *m, int *at)
{
	struct reader rest = { m->text + *at, m->text + m->length };
	const int32_t point = rest.at < rest.end ? take_point(&rest) : -1;
	*at = (int)(rest.at - m->text);
	return point >= STRAY_BYTE ? 0xfffd : point;
}

/* Moves the paths over one character. Returns the earliest start of those that end before it, or -1. */
static int advance(struct matcher *m, int exit, int at, int32_t point)
{
	int start = -1;
	int moved = 0;
	m->round++;
	for (int i = 0; i < m->path_count; i++) {
		int open = 0;
		m->open[open++] = m->paths[i].next;
		while (open > 0 && spend(m, 1)) {
			const int index = m->open[--open];
			if (!require(m, index > 0 && index <= exit) || m->visited[index] == m->round) {
				continue;
			}
			m->visited[index] = m->round;
			if (index == exit) {
				start = m->paths[i].start;
				continue;
			}
			const int op = word(m, index, OP);
			require(m, op <= SHORTEST);
			if (op == CLASS && contains(m, index, point)) {
				m->moved[moved++] = (struct path){ index + 1, m->paths[i].start };
			}
			if (op == JUMP || op == FORK || op == EITHER) {
				m->open[open++] = word(m, index, FIRST);
			}
			if (op != CLASS && op != JUMP && (op != START || at == 0) && (op != END || at == m->length)) {
				m->open[open++] = index + 1;
			}
		}
	}
	memcpy(m->paths, m->moved, (size_t)moved * sizeof *m->paths);
	m->path_count = moved;
	return start;
}

/* Follows all paths through some code at once. Returns the last position at which one has ended, or -1. */
static int scan(struct matcher *m, struct span code, struct span text, enum goal goal)
{
	int last = -1;
	m->path_count = 0;
	for (int at = text.from, next = at;; at = next) {
		if (at == text.from || (goal == SEARCH && last < 0)) {
			m->paths[m->path_count++] = (struct path){ code.from, at };
		}
		const int start = advance(m, code.to, at, take_at(m, &next));
		last = start >= 0 ? at : last;
		if (goal == ENDS) {
			m->ends[at] = start >= 0;
		}
		if (goal == SEARCH && start >= 0) {
			m->groups[0] = (struct span){ start, at };
			const int latest = word(m, 0, OP) == SHORTEST ? start - 1 : start;
			while (m->path_count > 0 && m->paths[m->path_count - 1].start > latest) {
				m->path_count--;
			}
		}
		if (at >= text.to || m->failure != NULL || (m->path_count == 0 && (goal != SEARCH || last >= 0))) {
			return last;
		}
	}
}

static bool matches(struct matcher *m, struct span code, struct span text)
{
	return scan(m, code, text, TEST) == text.to;
}

/* Returns where the text of the left code ends and that of the right one begins, or -1. */
static int divide(struct matcher *m, struct span left, struct span right, struct span text, bool shortest)
{
	const int last = scan(m, left, text, ENDS);
	for (int i = 0; i <= last - text.from && m->failure == NULL; i++) {
		const int middle = shortest ? text.from + i : last - i;
		if (m->ends[middle] && matches(m, right, (struct span){ middle, text.to })) {
			return middle;
		}
	}
	return -1;
}

/* Finds the groups in code that is known to match a part of the text. */
static void capture(struct matcher *m, struct span code, struct span text, int depth)
{
	while (code.from < code.to && word(m, code.from, OP) >= GROUP && require(m, depth++ < MOST_DEPTH)) {
		const int op = word(m, code.from, OP);
		const int operand = word(m, code.from++, FIRST);
		if (!require(m, op == GROUP ? operand > 0 && operand <= word(m, 0, SECOND) : operand >= code.from && operand <= code.to)) {
			return;
		}
		const struct span left = { code.from, op == EITHER ? operand - 1 : operand };
		const struct span right = { operand, code.to };
		if (op == GROUP) {
			m->groups[operand] = text;
		} else if (op == EITHER) {
			code = matches(m, left, text) ? left : right;
		} else {
			const int middle = divide(m, left, right, text, op == SHORTEST);
			if (!require(m, middle >= 0)) {
				return;
			}
			capture(m, left, (struct span){ text.from, middle }, depth);
			code = right;
			text.from = middle;
		}
	}
}

static bool find(struct matcher *m, int from)
{
	const struct span code = { 1, word(m, 0, FIRST) };
	memset(m->groups, -1, sizeof m->groups);
	if (scan(m, code, (struct span){ from, m->length }, SEARCH) < 0) {
		return false;
	}
	capture(m, code, m->groups[0], 0);
	return m->failure == NULL;
}

static bool find_next(struct matcher *m)
{
	int from = m->groups[0].to;
	return (m->groups[0].from < from || take_at(m, &from) >= 0) && find(m, from);
}

static void set_input(struct matcher *m, struct reader text, sqlite3_value *program)
{
	m->text = text.at;
	m->length = (int)bytes_left(&text);
	m->program = sqlite3_value_type(program) == SQLITE_BLOB ? sqlite3_value_blob(program) : NULL;
	m->instructions = m->program != NULL ? sqlite3_value_bytes(program) / (4 * FIELDS) : 0;
}

/* Checks the header of the program, and allocates the paths. Returns false if the call has failed. */
static bool prepare(struct matcher *m, sqlite3_context *context, struct reader text, sqlite3_value *program)
{
	*m = (struct matcher){ 0 };
	set_input(m, text, program);
	const int exit = word(m, 0, FIRST);
	if (!require(m, exit > 0 && exit <= MOST_INSTRUCTIONS && word(m, 0, SECOND) <= MOST_GROUPS)) {
		sqlite3_result_error(context, m->failure, -1);
		return false;
	}
	/* In a round, each instruction adds at most one path or open instruction. */
	const size_t count = (size_t)exit + 1;
	const size_t size = 2 * count * (sizeof(struct path) + sizeof(int)) + ((size_t)m->length + 1) * sizeof(bool);
	m->paths = sqlite3_malloc64(size);
	if (m->paths == NULL) {
		sqlite3_result_error_nomem(context);
		return false;
	}
	memset(m->paths, 0, size);
	m->moved = m->paths + count;
	m->open = (int *)(m->moved + count);
	m->visited = m->open + count;
	m->ends = (bool *)(m->visited + count);
	return true;
}

/* Returns the empty result for finish, or NULL if the call has failed. */
static sqlite3_str *begin(struct matcher *m, sqlite3_context *context, sqlite3_value **arguments)
{
	struct reader text;
	const bool is_ready = argument_text(context, arguments[0], &text) && prepare(m, context, text, arguments[1]);
	return is_ready ? sqlite3_str_new(sqlite3_context_db_handle(context)) : NULL;
}

static void finish(struct matcher *m, sqlite3_context *context, sqlite3_str *result, bool is_null)
{
	sqlite3_free(m->paths);
	if (m->failure == NULL && !is_null) {
		call_returns(context, result);
		return;
	}
	sqlite3_free(sqlite3_str_finish(result));
	if (m->failure != NULL) {
		sqlite3_result_error(context, m->failure, -1);
	}
}

static void append_part(struct matcher *m, sqlite3_str *result, struct span part)
{
	if (part.from >= 0 && spend(m, part.to - part.from)) {
		sqlite3_str_append(result, m->text + part.from, part.to - part.from);
	}
}

/* Adds to a JSON array in the spelling of json_quote, because arrays are compared as texts. */
static void append_element(struct matcher *m, sqlite3_str *array, struct span part)
{
	static const char escaped[] = "\"\\\b\f\n\r\t";
	sqlite3_str_appendall(array, sqlite3_str_length(array) == 0 ? "[" : ",");
	if (part.from < 0) {
		sqlite3_str_appendall(array, "null");
		return;
	}
	sqlite3_str_appendall(array, "\"");
	for (int i = part.from; i < part.to && spend(m, 1); i++) {
		const char *found = memchr(escaped, m->text[i], sizeof escaped - 1);
		if (found != NULL) {
			sqlite3_str_appendf(array, "\\%c", "\"\\bfnrt"[found - escaped]);
		} else if ((unsigned char)m->text[i] < ' ') {
			sqlite3_str_appendf(array, "\\u%04x", m->text[i]);
		} else {
			sqlite3_str_append(array, m->text + i, 1);
		}
	}
	sqlite3_str_appendall(array, "\"");
}

void sql_regexp_match(sqlite3_context *context, sqlite3_value **arguments)
{
	struct matcher m;
	sqlite3_str *result = begin(&m, context, arguments);
	if (result == NULL) {
		return;
	}
	const int groups = word(&m, 0, SECOND);
	const bool found = find(&m, 0);
	for (int i = groups > 0 ? 1 : 0; found && i <= groups; i++) {
		append_element(&m, result, m.groups[i]);
	}
	sqlite3_str_appendall(result, "]");
	finish(&m, context, result, !found);
}

void sql_regexp_split(sqlite3_context *context, sqlite3_value **arguments)
{
	struct matcher m;
	sqlite3_str *result = begin(&m, context, arguments);
	if (result == NULL) {
		return;
	}
	int copied = 0;
	for (bool found = find(&m, 0); found; found = find_next(&m)) {
		/* An empty match counts neither at the ends nor directly behind another match. */
		if (m.groups[0].from < m.length && m.groups[0].to > copied) {
			append_element(&m, result, (struct span){ copied, m.groups[0].from });
			copied = m.groups[0].to;
		}
	}
	append_element(&m, result, (struct span){ copied, m.length });
	sqlite3_str_appendall(result, "]");
	finish(&m, context, result, false);
}

static void append_replacement(struct matcher *m, sqlite3_str *result, struct reader replacement)
{
	while (replacement.at < replacement.end && spend(m, 1)) {
		if (!take(&replacement, '\\')) {
			sqlite3_str_append(result, replacement.at++, 1);
		} else if (take_one_of(&replacement, "&123456789")) {
			append_part(m, result, m->groups[replacement.at[-1] == '&' ? 0 : replacement.at[-1] - '0']);
		} else {
			take(&replacement, '\\');
			sqlite3_str_appendall(result, "\\");
		}
	}
}

void sql_regexp_replace(sqlite3_context *context, sqlite3_value **arguments)
{
	struct matcher m;
	struct reader replacement;
	sqlite3_str *result = argument_text(context, arguments[2], &replacement) ? begin(&m, context, arguments) : NULL;
	if (result == NULL) {
		return;
	}
	const bool all = argument_int(arguments[3]) != 0;
	int copied = 0;
	for (bool found = find(&m, 0); found; found = all && find_next(&m)) {
		append_part(&m, result, (struct span){ copied, m.groups[0].from });
		append_replacement(&m, result, replacement);
		copied = m.groups[0].to;
	}
	append_part(&m, result, (struct span){ copied, m.length });
	finish(&m, context, result, false);
}

/*
 * Whether there is a match does not depend on where the paths began. So a list of paths is a state, and a character always leads
 * from it to the same next one. A statement remembers these moves, and after a few rows each character costs one lookup.
 */
enum { BEGINNING, MOST_STATES = 250, FOUND, NOT_FOUND, FAILED };

enum { MOVES = 128 };

struct state {
	struct move {
		unsigned key : 24; /* the code point plus 2: the end of the text is 1, and an unused move 0 */
		unsigned target : 8;
	} moves[MOVES];
	unsigned hash;
	int path_count;
	struct path paths[];
};

struct automaton {
	struct matcher matcher;
	int exit;
	int state_count;
	struct state *states[MOST_STATES];
};

static void keep_states(struct automaton *a, int count)
{
	while (a->state_count > count) {
		sqlite3_free(a->states[--a->state_count]);
	}
}

static void free_automaton(void *automaton)
{
	struct automaton *a = automaton;
	keep_states(a, 0);
	sqlite3_free(a->matcher.paths);
	sqlite3_free(a);
}

/* Finds or adds the state of the matcher's paths; there must be room for one. No move returns to BEGINNING, where START holds. */
static int current_state(struct automaton *a, sqlite3_context *context)
{
	const struct matcher *m = &a->matcher;
	const size_t size = (size_t)m->path_count * sizeof *m->paths;
	unsigned hash = 0;
	for (int i = 0; i < m->path_count; i++) {
		hash = 31 * hash + (unsigned)m->paths[i].next;
	}
	for (int i = BEGINNING + 1; i < a->state_count; i++) {
		const struct state *known = a->states[i];
		if (known->hash == hash && known->path_count == m->path_count && memcmp(known->paths, m->paths, size) == 0) {
			return i;
		}
	}
	struct state *added = sqlite3_malloc64(sizeof *added + size);
	if (added == NULL) {
		sqlite3_result_error_nomem(context);
		return FAILED;
	}
	*added = (struct state){ .hash = hash, .path_count = m->path_count };
	memcpy(added->paths, m->paths, size);
	a->states[a->state_count] = added;
	return a->state_count++;
}

/* Returns where a character leads from a state. If all states are in use, it forgets them. */
static int learn_move(struct automaton *a, sqlite3_context *context, int from, int at, int32_t point)
{
	struct matcher *m = &a->matcher;
	m->path_count = a->states[from]->path_count;
	memcpy(m->paths, a->states[from]->paths, (size_t)m->path_count * sizeof *m->paths);
	m->paths[m->path_count++] = (struct path){ 1, 0 };
	memset(m->visited, 0, ((size_t)a->exit + 1) * sizeof *m->visited);
	m->round = 0;
	m->steps = 0;
	const bool found = advance(m, a->exit, at, point) >= 0;
	if (m->failure != NULL) {
		sqlite3_result_error(context, m->failure, -1);
		return FAILED;
	}
	if (call_is_interrupted(context)) {
		return FAILED;
	}
	const bool is_full = a->state_count == MOST_STATES;
	if (is_full) {
		keep_states(a, 1);
		memset(a->states[BEGINNING]->moves, 0, MOVES * sizeof(struct move));
	}
	/* The empty pattern has no first instruction. */
	const bool is_over = point < 0 || (m->path_count == 0 && a->exit > 1 && word(m, 1, OP) == START);
	const int target = found ? FOUND : is_over ? NOT_FOUND : current_state(a, context);
	if (!is_full && target != FAILED) {
		const unsigned key = (unsigned)(point + 2);
		a->states[from]->moves[key % MOVES] = (struct move){ key & 0xffffff, (unsigned char)target };
	}
	return target;
}

/* Returns NULL if the call has failed. */
static struct automaton *new_automaton(sqlite3_context *context, sqlite3_value *program)
{
	static const char empty[] = "";
	struct automaton *a = sqlite3_malloc64(sizeof *a);
	if (a == NULL) {
		sqlite3_result_error_nomem(context);
		return NULL;
	}
	a->state_count = 0;
	if (!prepare(&a->matcher, context, (struct reader){ empty, empty }, program) || current_state(a, context) == FAILED) {
		free_automaton(a);
		return NULL;
	}
	a->exit = word(&a->matcher, 0, FIRST);
	return a;
}

void sql_regexp_like(sqlite3_context *context, sqlite3_value **arguments)
{
	struct reader text;
	if (!argument_text(context, arguments[0], &text)) {
		return;
	}
	struct automaton *kept = sqlite3_get_auxdata(context, 1);
	struct automaton *a = kept != NULL ? kept : new_automaton(context, arguments[1]);
	if (a == NULL) {
		return;
	}
	set_input(&a->matcher, text, arguments[1]);
	int state = BEGINNING;
	for (int at = 0, next = 0; state < MOST_STATES; at = next) {
		const bool is_ascii = at < a->matcher.length && (unsigned char)text.at[at] < 0x80;
		const int32_t point = is_ascii ? text.at[next++] : take_at(&a->matcher, &next);
		const unsigned key = (unsigned)(point + 2);
		const struct move move = a->states[state]->moves[key % MOVES];
		state = move.key == key ? (int)move.target : learn_move(a, context, state, at, point);
	}
	if (state != FAILED) {
		sqlite3_result_int(context, state == FOUND);
	}
	if (kept == NULL) {
		sqlite3_set_auxdata(context, 1, a, free_automaton);
	}
}
