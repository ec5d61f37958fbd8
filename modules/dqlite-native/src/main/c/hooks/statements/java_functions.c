#include "java_functions.h"

#include "src/server.h"
#include "statement_run.h"

/* A larger result takes a second call. */
enum { USUAL_RESULT = 4096 };

_Static_assert(sizeof(struct java_value) == 24 && sizeof(struct java_function) == 64, "FunctionBridge has these sizes");

void dqlite_node_set_functions(dqlite_node *node, const struct java_function *table)
{
	node->config.java_functions = table;
}

/* The nodes of a process share the threads, and may belong to different class loaders. */
static java_entry entry_for(const struct java_function *function)
{
	static _Thread_local void (*attached_by)(java_entry *);
	static _Thread_local java_entry entry;
	if (entry == NULL || attached_by != function->attach) {
		entry = NULL;
		attached_by = function->attach;
		function->attach(&entry);
	}
	return entry;
}

/* Returns false if memory is short. */
static bool describe(sqlite3_value *value, struct java_value *described)
{
	*described = (struct java_value){ .type = sqlite3_value_type(value) };
	switch (described->type) {
	case SQLITE_INTEGER:
		described->integer = sqlite3_value_int64(value);
		return true;
	case SQLITE_FLOAT:
		described->real = sqlite3_value_double(value);
		return true;
	case SQLITE_TEXT:
		described->bytes = (void *)sqlite3_value_text(value);
		described->size = sqlite3_value_bytes(value);
		return described->bytes != NULL;
	case SQLITE_BLOB:
		/* A zeroblob that can't be expanded has no size afterwards. */
		described->size = sqlite3_value_bytes(value);
		described->bytes = (void *)sqlite3_value_blob(value);
		return described->bytes != NULL || described->size == 0;
	default:
		return true;
	}
}

/*
 * SQLite keeps no journal for a statement that changes one row, and calculates the old entries of its indexes while it removes them. After
 * a usual error there, half of the row would stay in the transaction. This code makes SQLite roll that back.
 */
static void run_short(sqlite3_context *context, const char *message, int size)
{
	sqlite3_result_error(context, message, size);
	sqlite3_result_error_code(context, SQLITE_FULL);
}

static void answer(sqlite3_context *context, const struct java_value *result)
{
	switch (result->type) {
	case SQLITE_NULL:
		break;
	case SQLITE_INTEGER:
		sqlite3_result_int64(context, result->integer);
		break;
	case SQLITE_FLOAT:
		sqlite3_result_double(context, result->real);
		break;
	case SQLITE_TEXT:
		sqlite3_result_text64(context, result->bytes, (sqlite3_uint64)result->size, SQLITE_TRANSIENT, SQLITE_UTF8);
		break;
	case SQLITE_BLOB:
		sqlite3_result_blob64(context, result->bytes, (sqlite3_uint64)result->size, SQLITE_TRANSIENT);
		break;
	case JAVA_ERROR:
		sqlite3_result_error(context, result->bytes, (int)result->size);
		break;
	case JAVA_SHORTAGE:
		run_short(context, result->bytes, (int)result->size);
		break;
	default:
		run_short(context, "[53000] The JVM of the node could not run a function. Give it a larger -Xmx, and repeat the statement", -1);
	}
}

static void answer_large(sqlite3_context *context, java_entry entry, struct java_value needed)
{
	void *room = sqlite3_malloc64((sqlite3_uint64)needed.size);
	struct java_value fetched = { .type = JAVA_NO_ANSWER, .size = room != NULL ? needed.size : 0, .bytes = room };
	entry(JAVA_FETCH, NULL, &fetched);
	if (room != NULL) {
		answer(context, &fetched);
	} else {
		sqlite3_result_error_nomem(context);
	}
	sqlite3_free(room);
}

static void call(sqlite3_context *context, int count, sqlite3_value **values)
{
	const struct java_function *function = sqlite3_user_data(context);
	if (!statement_run_is_on_thread()) {
		sqlite3_result_error(context, "a function in Java only runs in the statement of a client", -1);
		return;
	}
	struct java_value arguments[JAVA_MOST_ARGUMENTS];
	for (int i = 0; i < count; i++) {
		if (!describe(values[i], &arguments[i])) {
			sqlite3_result_error_nomem(context);
			return;
		}
	}
	char room[USUAL_RESULT];
	struct java_value result = { .type = JAVA_NO_ANSWER, .size = sizeof room, .bytes = room };
	const java_entry entry = entry_for(function);
	if (entry != NULL) {
		entry(function->number, arguments, &result);
	}
	if (result.size > USUAL_RESULT) {
		answer_large(context, entry, result);
	} else {
		answer(context, &result);
	}
}

int java_functions_register(sqlite3 *conn, const struct java_function *table)
{
	int rv = SQLITE_OK;
	for (const struct java_function *each = table; each != NULL && each->name[0] != '\0' && rv == SQLITE_OK; each++) {
		dqlite_assert(each->arguments >= 0 && each->arguments <= JAVA_MOST_ARGUMENTS);
		rv = sqlite3_create_function(conn, each->name, each->arguments, SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_INNOCUOUS, (void *)each,
					     call, NULL, NULL);
	}
	return rv;
}
