#include "spare_descriptors.h"

#include <pthread.h>
#include <sys/eventfd.h>
#include <unistd.h>

enum { SPARES = 12, ONLY_FOR_RAFT = 4 };

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static int spares[SPARES];
static int count;
static int wanted;

void spare_descriptors_keep(bool keeps)
{
	pthread_mutex_lock(&mutex);
	wanted = keeps ? SPARES : 0;
	while (count > wanted) {
		close(spares[--count]);
	}
	pthread_mutex_unlock(&mutex);
	spare_descriptors_refill();
}

bool spare_descriptors_refill(void)
{
	pthread_mutex_lock(&mutex);
	while (count < wanted && (spares[count] = eventfd(0, EFD_CLOEXEC)) >= 0) {
		count++;
	}
	const bool is_full = count == wanted;
	pthread_mutex_unlock(&mutex);
	return is_full;
}

int spare_descriptors_take(bool is_for_raft)
{
	pthread_mutex_lock(&mutex);
	const int spare = count > (is_for_raft ? 0 : ONLY_FOR_RAFT) ? spares[--count] : -1;
	pthread_mutex_unlock(&mutex);
	return spare;
}
