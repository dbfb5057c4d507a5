/** MySQL's names for the current time. They all agree here, because the time zone is UTC. */
export const NOW_FUNCTIONS: readonly string[] = [
  'NOW',
  'CURRENT_TIMESTAMP',
  'LOCALTIME',
  'LOCALTIMESTAMP',
  'SYSDATE',
  'UTC_TIMESTAMP',
];

export const TODAY_FUNCTIONS: readonly string[] = ['CURDATE', 'CURRENT_DATE', 'UTC_DATE'];
