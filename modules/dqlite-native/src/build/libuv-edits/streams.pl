# Streams are read, written and closed through hooks/clients/tls_link.h.
my $file = 'src/unix/stream.c';
change $file, qr/(?=^static void uv__stream_connect\(uv_stream_t\*\);)/m, <<'C';
ssize_t tls_link_read(int descriptor, void *target, size_t size);
ssize_t tls_link_write(int descriptor, const struct iovec *parts, int count);
void tls_link_end(int descriptor);

C
change $file, qr/nread = \Kread(?=\(uv__stream_fd)/, 'tls_link_read';
change $file, qr/n = \Kuv__writev/, 'tls_link_write';
change $file, qr/(?=    \/\* Don't close stdio file descriptors)/, "    tls_link_end(handle->io_watcher.fd);\n";
1;
