/** Replica lag at 1,000 to 10,000 writes per second (SIGMOD 2017, Table 4). */
export const PUBLISHED_REPLICA_LAG_TEXT = '2.6 to 5.4 ms';
