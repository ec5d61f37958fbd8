#include "digests.h"

#include "function_calls.h"

enum { BLOCK = 64, LENGTH_BYTES = 8 };

/* The first 32 bits of the fractions of |sin 1| to |sin 64| */
static const uint32_t sines[] = {
	0xd76aa478, 0xe8c7b756, 0x242070db, 0xc1bdceee, 0xf57c0faf, 0x4787c62a, 0xa8304613, 0xfd469501,
	0x698098d8, 0x8b44f7af, 0xffff5bb1, 0x895cd7be, 0x6b901122, 0xfd987193, 0xa679438e, 0x49b40821,
	0xf61e2562, 0xc040b340, 0x265e5a51, 0xe9b6c7aa, 0xd62f105d, 0x02441453, 0xd8a1e681, 0xe7d3fbc8,
	0x21e1cde6, 0xc33707d6, 0xf4d50d87, 0x455a14ed, 0xa9e3e905, 0xfcefa3f8, 0x676f02d9, 0x8d2a4c8a,
	0xfffa3942, 0x8771f681, 0x6d9d6122, 0xfde5380c, 0xa4beea44, 0x4bdecfa9, 0xf6bb4b60, 0xbebfbc70,
	0x289b7ec6, 0xeaa127fa, 0xd4ef3085, 0x04881d05, 0xd9d4d039, 0xe6db99e5, 0x1fa27cf8, 0xc4ac5665,
	0xf4292244, 0x432aff97, 0xab9423a7, 0xfc93a039, 0x655b59c3, 0x8f0ccc92, 0xffeff47d, 0x85845dd1,
	0x6fa87e4f, 0xfe2ce6e0, 0xa3014314, 0x4e0811a1, 0xf7537e82, 0xbd3af235, 0x2ad7d2bb, 0xeb86d391,
};

/* Those of the cube roots of the first 64 primes */
static const uint32_t cube_roots[] = {
	0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
	0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
	0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
	0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
	0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
	0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
	0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
	0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
};

static uint32_t rotate_right(uint32_t x, int bits)
{
	return x >> bits | x << (32 - bits);
}

static void md5_block(uint32_t *state, uint32_t *words)
{
	static const int shifts[4][4] = { { 7, 12, 17, 22 }, { 5, 9, 14, 20 }, { 4, 11, 16, 23 }, { 6, 10, 15, 21 } };
	uint32_t a = state[0], b = state[1], c = state[2], d = state[3];
	for (int i = 0; i < 64; i++) {
		const uint32_t mixed[] = { (b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d) };
		const int taken[] = { i, 5 * i + 1, 3 * i + 5, 7 * i };
		const uint32_t sum = a + mixed[i / 16] + sines[i] + words[taken[i / 16] % 16];
		a = d;
		d = c;
		c = b;
		b += rotate_right(sum, 32 - shifts[i / 16][i % 4]);
	}
	state[0] += a;
	state[1] += b;
	state[2] += c;
	state[3] += d;
}

static void sha256_block(uint32_t *state, uint32_t *words)
{
	for (int i = 16; i < 64; i++) {
		const uint32_t x = words[i - 15], y = words[i - 2];
		words[i] = words[i - 16] + (rotate_right(x, 7) ^ rotate_right(x, 18) ^ x >> 3) + words[i - 7] +
			   (rotate_right(y, 17) ^ rotate_right(y, 19) ^ y >> 10);
	}
	uint32_t v[8];
	memcpy(v, state, sizeof v);
	for (int i = 0; i < 64; i++) {
		const uint32_t a = v[0], e = v[4];
		const uint32_t sum = v[7] + (rotate_right(e, 6) ^ rotate_right(e, 11) ^ rotate_right(e, 25)) + ((e & v[5]) ^ (~e & v[6])) +
				     cube_roots[i] + words[i];
		const uint32_t majority = (a & v[1]) ^ (a & v[2]) ^ (v[1] & v[2]);
		memmove(v + 1, v, 7 * sizeof *v);
		v[4] += sum;
		v[0] = sum + (rotate_right(a, 2) ^ rotate_right(a, 13) ^ rotate_right(a, 22)) + majority;
	}
	for (int i = 0; i < 8; i++) {
		state[i] += v[i];
	}
}

/* Both digests append a set bit, zeros and the number of bits. They differ in the order of bytes. */
static void digest(struct reader data, uint32_t *state, bool big_endian, void (*add_block)(uint32_t *, uint32_t *))
{
	const uint64_t length = bytes_left(&data);
	for (uint64_t start = 0; start <= length + LENGTH_BYTES; start += BLOCK) {
		uint32_t words[64] = { 0 };
		for (uint64_t i = 0; i < BLOCK && start + i <= length; i++) {
			const uint32_t byte = start + i < length ? (unsigned char)data.at[start + i] : 0x80;
			words[i / 4] |= byte << 8 * (big_endian ? 3 - i % 4 : i % 4);
		}
		if (start + BLOCK > length + LENGTH_BYTES) {
			words[big_endian ? 15 : 14] = (uint32_t)(length << 3);
			words[big_endian ? 14 : 15] = (uint32_t)(length >> 29);
		}
		add_block(state, words);
	}
}

void sql_md5(sqlite3_context *context, sqlite3_value **arguments)
{
	uint32_t state[] = { 0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476 };
	struct reader data;
	if (argument_text(context, arguments[0], &data)) {
		digest(data, state, false, md5_block);
		sqlite3_str *hex = sqlite3_str_new(NULL);
		for (int i = 0; i < 4; i++) {
			sqlite3_str_appendf(hex, "%08x", __builtin_bswap32(state[i]));
		}
		call_returns(context, hex);
	}
}

void sql_sha256(sqlite3_context *context, sqlite3_value **arguments)
{
	uint32_t state[] = { 0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19 };
	struct reader data;
	if (argument_text(context, arguments[0], &data)) {
		digest(data, state, true, sha256_block);
		unsigned char bytes[sizeof state];
		for (size_t i = 0; i < sizeof bytes; i++) {
			bytes[i] = (unsigned char)(state[i / 4] >> 8 * (3 - i % 4));
		}
		sqlite3_result_blob(context, bytes, sizeof bytes, SQLITE_TRANSIENT);
	}
}
