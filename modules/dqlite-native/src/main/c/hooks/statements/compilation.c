#include "compilation.h"

#include "src/gateway.h"
#include "statement_text.h"

/* These need no schema and no plan. The engine handles some pragmas while they are compiled, on its own thread. */
static bool is_trivial(const char *sql)
{
	static const char *const verbs[] = { "BEGIN", "COMMIT", "END", "ROLLBACK", "SAVEPOINT", "RELEASE", "PRAGMA" };
	for (size_t i = 0; i < sizeof verbs / sizeof *verbs; i++) {
		if (text_begins_with(sql, verbs[i])) {
			return true;
		}
	}
	return false;
}

static void compile(struct exec *exec)
{
	exec->compilation.result = sqlite3_prepare_v2(exec->leader->conn, exec->sql, -1, &exec->stmt, &exec->tail);
}

static void compile_supervised(struct exec *exec)
{
	statement_run_enter(exec->data, ON_THREAD);
	compile(exec);
	statement_run_leave(exec->data);
}

static int compile_on_thread(struct raft_io_async_work *work)
{
	struct exec *exec = work->data;
	struct gateway *g = exec->data;
	compile_supervised(exec);
	/* A text for another schema may not even compile. If that is not the reason, asking has cleared the message. */
	const uint16_t mark = g->client.mark.unchecked;
	if (exec->compilation.result == SQLITE_ERROR && mark != 0 && schema_mark_check(g, false) == SQLITE_OK) {
		g->client.mark.unchecked = mark;
		compile_supervised(exec);
	}
	return RAFT_OK;
}

static void compiled(struct raft_io_async_work *work, int status)
{
	(void)status;
	struct exec *exec = work->data;
	exec->compilation.done = true;
	exec->compilation.resume(exec);
}

bool compilation_is_done(struct exec *exec, void (*resume)(struct exec *exec))
{
	struct gateway *g = exec->data;
	if (exec->compilation.done) {
		return true;
	}
	if (!is_trivial(exec->sql)) {
		exec->compilation.resume = resume;
		g->work = (struct raft_io_async_work){ .data = exec, .work = compile_on_thread };
		if (g->raft->io->async_work(g->raft->io, &g->work, compiled) == RAFT_OK) {
			return false;
		}
	}
	compile(exec);
	return true;
}
