# The checksums of a WAL leave out its pages if its file says that it is in memory. Any other WAL keeps SQLite's format.
#
# They find the pages that a crash has torn, and such a WAL does not outlive a crash.
change 'src/sqlite.h.in', qr/^#define SQLITE_IOCAP_SUBPAGE_READ .*\n\K/m, "#define SQLITE_IOCAP_WAL_IN_MEMORY          0x40000000\n";

my $checksum = 'walChecksumBytes(nativeCksum, aData, pWal->szPage, aCksum, aCksum);';
for my $indent ('    ', '  ') {
	change 'src/wal.c', qr/^$indent\K(?=\Q$checksum\E)/m, 'if( !walIsInMemory(pWal) ) ';
}

change 'src/wal.c', qr/^(?=\/\*\n\*\* This function encodes a single frame header)/m, <<'C';
static int walIsInMemory(Wal *pWal){
  return sqlite3OsDeviceCharacteristics(pWal->pWalFd) & SQLITE_IOCAP_WAL_IN_MEMORY;
}

C
1;
