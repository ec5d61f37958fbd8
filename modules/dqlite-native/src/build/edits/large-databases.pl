# Databases of more than 500 MiB can be sent to other nodes, and those of 2 GiB can be dumped.
#
# A snapshot is one message with all databases of a node. Nodes closed the connection whenever they received more than 500 MiB. On
# a single node, this only became apparent when a second one joined. Buffers used 32 bits for their size.
change 'src/raft/uv_recv.c', qr/define MAX_PAYLOAD_LEN \K.*/, '((size_t)64 << 30)';
change 'src/lib/buffer.c', qr/define SIZE\(B\) \(\K/, '(size_t)';
1;
