/** Notices a script that is written for the writer and a replica, although a submission has one recipient. */

/** A name counts as a place or as a label, and not in “check the replica lag”. */
const placeNamed = (names: string): RegExp => {
  const name = String.raw`(?:(?:aurora|read|read-only)[ -])?(?:${names})(?:s|[ _-]?\d+)?(?: (?:instance|endpoint|node|server|session|side))?`;
  return new RegExp(
    [
      String.raw`\b(?:on|against|(?:connect\w*|switch|go) to) (?:(?:the|an?|any|each|your|one) )?[*\x60]*${name}\b(?! (?:lag|status))`,
      String.raw`(?:^|--|#|/\*)[^\p{L}\r\n'"]{0,12}${name}[*\x60]*(?= *(?:[>:\](]|\*/|[-= ]*$))`,
    ].join('|'),
    'gimu',
  );
};

const REPLICA = placeNamed(String.raw`replica|reader|standby|secondary|slave|r\d{1,2}`);
const WRITER = placeNamed('writer|primary|master|source');

/** `sql` is the text's statements, in which the same words name a table or a column. */
export function findInstanceNotice(
  text: string,
  sql: string,
  instance?: string,
): readonly string[] {
  const count = (each: string, place: RegExp): number => each.match(place)?.length ?? 0;
  const names = (place: RegExp): boolean => count(text, place) > count(sql, place);
  if (sql.trim() === '' || !names(REPLICA)) return [];
  const advice = 'under “Send to” in the ⋯ menu beside Run, and paste that part alone.';
  if (instance === undefined)
    return [
      `This text names a replica, but all of it goes to the writer. To send a part to a replica, choose one ${advice}`,
    ];
  // A user who has chosen an instance needs no notice, unless the text is meant for two.
  return names(WRITER)
    ? [
        `This text names the writer and a replica, but all of it goes to ${instance}. To send a part to another instance, choose it ${advice}`,
      ]
    : [];
}
