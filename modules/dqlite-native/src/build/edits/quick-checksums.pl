# The checksum of a log entry is computed sixteen bytes at a time, with the same result.
#
# Before, it was computed byte by byte, which took two fifths of the CPU time of all nodes for a transaction with many pages.
change 'src/raft/byte.c', qr/unsigned byteCrc32\(.*?\n\{\n\K.*?(?=\treturn crc;\n\}\n)/s, <<'END';
	const uint8_t *cursor = buf;
	unsigned crc = init;

	for (; size >= STEP; size -= STEP, cursor += STEP) {
		unsigned next = 0;
#pragma GCC unroll 16
		for (int i = 0; i < STEP; i++) {
			next ^= crcTables[STEP - 1 - i][cursor[i] ^ (i < 4 ? crc >> (24 - 8 * i) & 255 : 0)];
		}
		crc = next;
	}
	for (; size > 0; size--) {
		crc = (crc << 8) ^ crcTables[0][(crc >> 24) ^ *cursor++];
	}
END
change 'src/raft/byte.c', qr/unsigned byteCrc32\(const void \*buf, \Kconst size_t size/, 'size_t size';
change 'src/raft/byte.c', qr/(?=unsigned byteCrc32\()/, <<'END';
enum { STEP = 16 };

/* What a byte contributes to the checksum when so many others follow it */
static unsigned crcTables[STEP][256];

__attribute__((constructor)) static void fillCrcTables(void)
{
	for (int i = 0; i < 256; i++) {
		unsigned crc = byteCrcTable[i];
		for (int following = 0; following < STEP; following++) {
			crcTables[following][i] = crc;
			crc = (crc << 8) ^ byteCrcTable[crc >> 24];
		}
	}
}

END
1;
