#include "checksum.h"

#include <stdint.h>

enum { POLYNOMIAL = 0x04c11db7, STEP = 16 };

/* What a byte contributes to the checksum when so many others follow it */
static unsigned tables[STEP][256];

__attribute__((constructor)) static void fill_tables(void)
{
	for (unsigned byte = 0; byte < 256; byte++) {
		unsigned crc = byte << 24;
		for (int following = 0; following < STEP; following++) {
			for (int bit = 0; bit < 8; bit++) {
				crc = (crc << 1) ^ (crc >> 31 != 0 ? POLYNOMIAL : 0);
			}
			tables[following][byte] = crc;
		}
	}
}

unsigned checksum_of(const void *bytes, size_t size, unsigned crc)
{
	const uint8_t *cursor = bytes;
	for (; size >= STEP; size -= STEP, cursor += STEP) {
		unsigned next = 0;
#pragma GCC unroll 16
		for (int i = 0; i < STEP; i++) {
			next ^= tables[STEP - 1 - i][cursor[i] ^ (i < 4 ? (crc >> (24 - 8 * i)) & 255 : 0)];
		}
		crc = next;
	}
	for (; size > 0; size--) {
		crc = (crc << 8) ^ tables[0][(crc >> 24) ^ *cursor++];
	}
	return crc;
}
