# Each response is sent by itself.
change 'src/dqlite4j/held_responses.c', qr/if \((?=is_count_in_transaction)/, 'if (false && ';
1;
