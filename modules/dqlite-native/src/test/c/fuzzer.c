/* Connects the parser that PARSER names to libFuzzer. With SAMPLES in the environment, it first fills that directory. */

#include <assert.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

#include "parsers/parsers.h"

enum { SAMPLES = 100 };

int LLVMFuzzerInitialize(int *argc, char ***argv)
{
	(void)argc;
	(void)argv;
	static struct input input;
	for (unsigned i = 0; getenv("SAMPLES") != NULL && i < SAMPLES; i++) {
		char path[PATH_MAX];
		input.size = 0;
		PARSER.make_sample(&input, &(struct random){ i });
		snprintf(path, sizeof path, "%s/sample-%u", getenv("SAMPLES"), i);
		FILE *file = fopen(path, "wb");
		assert(file != NULL && fwrite(input.bytes, 1, input.size, file) == input.size && fclose(file) == 0);
	}
	return 0;
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
	PARSER.accepts(bytes, size);
	return 0;
}
