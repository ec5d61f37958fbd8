#ifndef DQLITE4J_RANDOM_H
#define DQLITE4J_RANDOM_H

/* SplitMix64. Each thread has its own, since munit's would order the threads and so hide their races. */

#include <stdbool.h>
#include <stdint.h>

struct random {
	uint64_t state;
};

static inline uint64_t random_word(struct random *random)
{
	uint64_t word = random->state += 0x9e3779b97f4a7c15;
	word = (word ^ word >> 30) * 0xbf58476d1ce4e5b9;
	word = (word ^ word >> 27) * 0x94d049bb133111eb;
	return word ^ word >> 31;
}

static inline uint32_t random_below(struct random *random, uint64_t end)
{
	return (uint32_t)(random_word(random) % end);
}

static inline bool one_in(struct random *random, uint32_t times)
{
	return times != 0 && random_below(random, times) == 0;
}

#endif
