#include "shortage_calls.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <sys/mman.h>

#include "shortage.h"

int shortage_open(uv_fs_t *request, const char *path, int flags, int mode)
{
	int fd;
	do {
		fd = uv_fs_open(NULL, request, path, flags, mode, NULL);
	} while (shortage_retries(-fd));
	return fd;
}

int shortage_mkstemp(uv_fs_t *request, const char *template)
{
	for (;;) {
		const int fd = uv_fs_mkstemp(NULL, request, template, NULL);
		if (!shortage_retries(-fd)) {
			return fd;
		}
		uv_fs_req_cleanup(request);
	}
}

int shortage_scandir(uv_fs_t *request, const char *directory)
{
	int count;
	do {
		count = uv_fs_scandir(NULL, request, directory, 0, NULL);
	} while (shortage_retries(-count));
	return count;
}

int shortage_eventfd(unsigned value, int flags)
{
	int fd;
	do {
		fd = eventfd(value, flags);
	} while (fd < 0 && shortage_retries(errno));
	return fd;
}

int shortage_memfd_create(const char *name, unsigned flags)
{
	int fd;
	do {
		fd = memfd_create(name, flags);
	} while (fd < 0 && shortage_retries(errno));
	return fd;
}

size_t shortage_create_compression(LZ4F_cctx **context)
{
	size_t result;
	do {
		result = LZ4F_createCompressionContext(context, LZ4F_VERSION);
	} while (LZ4F_isError(result) && shortage_retries(errno));
	return result;
}

size_t shortage_begin_compression(LZ4F_cctx *context, void *target, size_t capacity, const LZ4F_preferences_t *preferences)
{
	size_t result;
	do {
		result = LZ4F_compressBegin(context, target, capacity, preferences);
	} while (LZ4F_isError(result) && shortage_retries(errno));
	return result;
}
