package io.github.dqlite4j.node.internal.engine;

import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.PointerByReference;

/**
 * Functions of the C library, with their C names. Java can't pass its sockets to C, and
 * has no socket pairs, abstract local sockets or preallocated files.
 */
public interface LibC extends Library {

	/**
	 * The C library of this process.
	 */
	LibC INSTANCE = Native.load(null, LibC.class);

	int getaddrinfo(String node, String service, Pointer hints, PointerByReference result);

	void freeaddrinfo(Pointer result);

	String gai_strerror(int code);

	String strerror(int error);

	int socket(int family, int type, int protocol);

	int socketpair(int family, int type, int protocol, int[] descriptors);

	int bind(int socket, Pointer address, int length);

	int connect(int socket, Pointer address, int length);

	int setsockopt(int socket, int level, int option, Pointer value, int length);

	int getsockname(int socket, byte[] address, int[] length);

	int getpeername(int socket, byte[] address, int[] length);

	long send(int socket, byte[] bytes, long length, int flags);

	long recv(int socket, byte[] bytes, long length, int flags);

	int shutdown(int socket, int how);

	int fcntl(int descriptor, int command, int argument);

	int close(int descriptor);

	int open(String path, int flags);

	int geteuid();

	int setenv(String name, String value, int overwrite);

	int posix_fallocate(int descriptor, long offset, long length);

}
