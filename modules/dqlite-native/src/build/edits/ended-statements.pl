# A statement is interrupted when its node loses leadership or closes its connection.
#
# Before, the interruption only took effect with the next statement. A slow statement continued, held its locks, and prevented the
# node from applying entries of the next leader and from stopping.
change 'src/leader.c', qr/\/\* Abort all queries as soon as possible\. \*\/\n\K/, "\t\tsqlite3_interrupt(leader->conn);\n";
change 'src/leader.c', qr/This will be reset when a new query is executed\. \*\/\n\K/, "\t\tsqlite3_interrupt(req->leader->conn);\n";
1;
