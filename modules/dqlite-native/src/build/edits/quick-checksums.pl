# The checksum of a log entry is computed sixteen bytes at a time, with the same result.
#
# Before, it was computed byte by byte, which took two fifths of the CPU time of all nodes for a transaction with many pages.
include 'src/raft/byte.c', 'base/checksum.h';
change 'src/raft/byte.c', qr/\/\* Taken from .*?byteCrcTable\[\] = .*?;\n\n/s, '';
change 'src/raft/byte.c', qr/unsigned byteCrc32\(.*?\n\{\n\K.*?\treturn crc;\n/s, "\treturn checksum_of(buf, size, init);\n";
1;
