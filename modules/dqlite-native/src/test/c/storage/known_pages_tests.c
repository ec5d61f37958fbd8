#include "storage/known_pages.h"
#include "storage/slot_cache.h"
#include "support/tests.h"

enum { PAGES = 300 };

TEST(known_page_has_its_last_checksum_or_is_forgotten)
{
	static const char *const names[] = { "main", "branch" };
	static uint32_t model[COUNT_OF(names)][PAGES + 1];
	struct known_pages known = { 0 };
	for (uint64_t index = 1; index < 20000; index++) {
		const uint32_t i = random_below(random, COUNT_OF(names));
		const uint32_t number = 1 + random_below(random, PAGES);
		const struct known_page *found = known_pages_find(&known, names[i], number);
		assert(found == NULL || found->checksum == model[i][number]);
		struct known_page *place = known_pages_add(&known, names[i], number, 200 * SLOT_SIZE);
		assert((place->index != 0) == (found != NULL));
		place->index = index;
		place->checksum = model[i][number] = (uint32_t)random_word(random);
		assert(known_pages_find(&known, names[i], number) == place);
	}
	known_pages_forget(&known);
	assert(known_pages_find(&known, names[0], 1) == NULL);
}
