#include "tests.h"

#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

static MunitTest tests[256];
static size_t count;

void add_test(const char *name, MunitTestFunc run)
{
	assert(count + 1 < COUNT_OF(tests));
	tests[count++] = (MunitTest){ .name = (char *)name, .test = run };
}

void expect_broken(const char *list, int rule, void (*mistake)(void))
{
	int output[2];
	assert(pipe(output) == 0);
	const pid_t child = fork();
	if (child == 0) {
		setrlimit(RLIMIT_CORE, &(struct rlimit){ 0, 0 });
		dup2(output[1], STDERR_FILENO);
		mistake();
		_exit(0);
	}
	int status;
	close(output[1]);
	assert(waitpid(child, &status, 0) == child);
	const bool mistake_was_noticed = WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT;
	assert(mistake_was_noticed);
	char message[1024] = "";
	char expected[64];
	snprintf(expected, sizeof expected, "rule %d of %s", rule, list);
	assert(read(output[0], message, sizeof message - 1) > 0);
	fputs(message, stderr);
	assert(strstr(message, expected) != NULL);
	close(output[0]);
}

int main(int argc, char *argv[])
{
	return munit_suite_main(&(MunitSuite){ .prefix = (char *)"", .tests = tests, .iterations = 1 }, NULL, argc, argv);
}
