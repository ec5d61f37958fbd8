#include "client_clock.h"

#include <stdlib.h>
#include <string.h>

#include "src/lib/serialize.h"

/* The table of London has about 4 KB. */
enum { LARGEST_ZONE = 16 * 1024 };

/* The year 10000 */
#define END_OF_TIMES INT64_C(253402300800000000)

/* Without the new zone, a statement that needs one fails. It must not get the old one. */
static void take_zone(struct told_by_client *told, struct cursor *request)
{
	uint64_t size;
	if (uint64__decode(request, &size) != 0) {
		return;
	}
	client_forgets_zone(told);
	told->zone = size > 0 && size <= LARGEST_ZONE && size <= request->cap ? malloc(size) : NULL;
	if (told->zone != NULL) {
		memcpy(told->zone, request->p, size);
		told->zone_size = size;
	}
}

void client_tells_clock(struct told_by_client *told, struct cursor *request)
{
	int64_t time;
	told->transaction_time = int64__decode(request, &time) == 0 && time > 0 && time < END_OF_TIMES ? time : 0;
	take_zone(told, request);
}

void client_forgets_zone(struct told_by_client *told)
{
	free(told->zone);
	told->zone = NULL;
	told->zone_size = 0;
}
