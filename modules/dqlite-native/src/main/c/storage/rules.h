#ifndef DQLITE4J_RULES_H
#define DQLITE4J_RULES_H

/*
 * The rules of the storage. A failed assertion names its rule.
 *
 * 1. The count of a slot is the number of its users. A user is an entry of a chunk, the durable page or chunk that is stored in
 *    the slot, or a thread that is writing or reading it without a table. Each releases the slot once, and at 0 it is free.
 * 2. Only a write, or the loading of a snapshot at the start, gives a free slot a user. All others copy a reference that is in use.
 * 3. Only free slots are written or returned to the file system. A repair is the exception, and writes what all its users expect.
 * 4. The cache has no free slot, and no table reads one. What a table reads has the checksum of its reference.
 * 5. A page leaves the memory only when it is durable: written, and synced with no failed sync in between.
 * 6. A stored chunk names only stored pages, and a snapshot only durable chunks. A failed attempt leaves nothing stored.
 * 7. Only one image with pages in memory is stored at a time, because a page has one place for its slot.
 * 8. A page or chunk lives as long as it has users. An entry of a shared chunk never comes to mean another page.
 * 9. A table is only asked for pages that it has. It has its first one before it is read or copied.
 * 10. The lock of the file guards all counts, the entries of chunks, and the cache. Nobody holds it while waiting for the disk,
 *     or takes it twice, and `writing` is taken before it.
 *
 * A release keeps an assertion if it costs next to nothing, no file or message can make it fail, and going on could give out a wrong
 * page or overwrite one in use. It ends the process, which loses nothing: the next start counts again, from the snapshots.
 * What a damaged file can cause is an error. The costly assertions, and those about locks and leaks, are only in checked builds.
 */

#include "base/assertions.h"

#define ASSERT_RULE(number, condition) ASSERT_RULE_OF("storage/rules.h", number, condition)

/* Only in a checked build */
#define CHECK_RULE(number, condition) CHECK_RULE_OF("storage/rules.h", number, condition)

#endif
