#include <sys/mman.h>
#include <unistd.h>

#include "storage/wal_index.h"
#include "support/tests.h"

enum { REGION = 32768, PART = 2 * REGION, FIRST_TABLE = 2 * sizeof(struct index_header) };

static int create_index(void)
{
	const int fd = memfd_create("index", 0);
	assert(ftruncate(fd, PART) == 0);
	return fd;
}

TEST(connections_share_the_tables_of_the_index_but_not_its_header)
{
	const int fd = create_index();
	const int next = create_index();
	uint8_t *writer[2];
	uint8_t *reader[2];
	assert(wal_index_map(fd, 0, PART, (void **)writer) && wal_index_map(fd, 0, PART, (void **)reader));

	const struct index_header header = wal_index_empty_header();
	wal_index_set_header(writer[0], &header);
	writer[0][FIRST_TABLE] = writer[0][REGION - 1] = writer[1][0] = 7;
	const struct index_header written = wal_index_header(writer[0]);
	const struct index_header read = wal_index_header(reader[0]);
	assert(wal_index_is_same(&written, &header) && wal_index_frames(&written) == 0 && wal_index_is_void(&read));
	assert(reader[0][FIRST_TABLE] == 7 && reader[0][REGION - 1] == 7 && reader[1][0] == 7);

	wal_index_free_after(fd, 100);
	assert(reader[0][REGION - 1] == 7 && reader[1][0] == 0);

	assert(wal_index_remap(next, 2, PART, (void **)reader));
	assert(reader[0][FIRST_TABLE] == 0 && writer[0][FIRST_TABLE] == 7);
	wal_index_unmap(0, PART, (void **)writer);
	wal_index_unmap(0, PART, (void **)reader);
	close(fd);
	close(next);
}

/* SQLite keeps its cache if it finds the header that it knows. Each commit adds one to the third word, and may leave the others the same. */
TEST(header_of_a_dropped_commit_never_returns)
{
	const struct index_header durable = wal_index_empty_header();
	struct index_header dropped = durable;
	dropped.bytes[8] = 2;
	dropped.bytes[16] = 7;
	const struct index_header next = wal_index_return_to(&durable, &dropped);
	assert(next.bytes[8] == 3 && wal_index_frames(&next) == 0);
	dropped.bytes[8] = dropped.bytes[9] = dropped.bytes[10] = dropped.bytes[11] = 255;
	const struct index_header same = wal_index_return_to(&next, &dropped);
	assert(wal_index_is_same(&same, &durable));
}
