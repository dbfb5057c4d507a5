/**
 * Checks what the engine claims to know about each of the server's collations. MySQL ranks a list
 * of strings, and the engine must agree on each neighboring pair, unless it would refuse the pair.
 */
import { group, pairs } from 'd3-array';
import { mayBeEqual, maySortDifferently } from '../../../src/sim/database/collation/doubts.ts';
import {
  familyOf,
  holdsText,
  UNKNOWN_FAMILY,
} from '../../../src/sim/database/collation/families.ts';
import { comparisonKey } from '../../../src/sim/database/collation/sort-keys.ts';
import type { Session } from '../mysql-server.ts';

const characters = (from: number, to: number): readonly string[] =>
  Array.from({ length: to - from + 1 }, (_, i) => String.fromCodePoint(from + i));

const LETTERS = characters(0x61, 0x7a);
/** Two letters can count as one, and one as two. */
const PAIRS = LETTERS.flatMap((a) => LETTERS.flatMap((b) => [a + b, a.toUpperCase() + b]));
const COMMON = [
  ...characters(0, 0x5ff),
  ...characters(0x2000, 0x2122),
  ...characters(0x3041, 0x30fc),
  '😀',
  '😁',
];
const ALL = [
  ...characters(0, 0xd7ff),
  ...characters(0xe000, 0xfffd),
  ...characters(0x1f000, 0x1faff),
];

type Ranked = readonly [text: string, rank: number];

function findWrongPairs(ranked: readonly Ranked[], collation: string): readonly string[] {
  const wrong: string[] = [];
  function check([a, rankOfA]: Ranked, [b, rankOfB]: Ranked): void {
    const [x, y] = [comparisonKey(a, collation), comparisonKey(b, collation)];
    const isEqualityWrong = (x === y) !== (rankOfA === rankOfB) && !mayBeEqual(a, b, collation);
    const isOrderWrong =
      x !== y && x < y !== rankOfA < rankOfB && !maySortDifferently(a, b, collation);
    if (isEqualityWrong || isOrderWrong)
      wrong.push(`${JSON.stringify(a)}${rankOfA === rankOfB ? '=' : '<'}${JSON.stringify(b)}`);
  }
  const known = ranked.filter(([text]) => familyOf(collation).known.test(text));
  const groups = [
    ranked,
    known,
    ...group(ranked, ([text]) => comparisonKey(text, collation)).values(),
  ];
  for (const [a, b] of groups.flatMap((list) => pairs(list))) check(a, b);
  // The pairs that MySQL treats as equal need not be neighbors.
  for (const equals of group(ranked, ([, rank]) => rank).values())
    for (const [i, a] of equals.slice(0, 1000).entries())
      for (const b of equals.slice(i + 1, i + 40)) check(a, b);
  return [...new Set(wrong)];
}

/** Prints each collation with a pair that the engine gets wrong, and returns their number. */
export async function checkCollations(session: Session): Promise<number> {
  await session.query('SET NAMES utf8mb4; CREATE DATABASE collations; USE collations');
  await session.query('CREATE TABLE texts (id INT PRIMARY KEY, text VARCHAR(3))');
  const texts = [...new Set([...PAIRS, ...COMMON, ...ALL, ''])];
  await session.query(
    `INSERT INTO texts VALUES ${texts.map((text, i) => `(${i}, X'${Buffer.from(text).toString('hex')}')`)}`,
  );
  const [collations] = await session.query(
    'SELECT collation_name, character_set_name FROM information_schema.collations',
  );
  let failures = 0;
  for (const [collation, charset] of collations as string[][]) {
    const name = `${collation}`;
    const count =
      familyOf(name) === UNKNOWN_FAMILY ? new Set([...PAIRS, ...COMMON]).size : texts.length;
    const [rows] = await session.query(
      `SELECT id, DENSE_RANK() OVER (ORDER BY CONVERT(text USING \`${charset}\`) COLLATE \`${name}\`) FROM texts WHERE id < ${count} ORDER BY 2`,
    );
    const ranked = rows.map(([id, rank]): Ranked => [texts[Number(id)] ?? '', Number(rank)]);
    const wrong = findWrongPairs(
      ranked.filter(([text]) => holdsText(name, text)),
      name,
    );
    if (wrong.length > 0)
      console.log(`${name}: ${wrong.length} pairs, such as ${wrong.slice(0, 24).join(' ')}`);
    failures += Number(wrong.length > 0);
  }
  console.log(`${collations.length - failures} of ${collations.length} collations agree.`);
  return failures;
}
