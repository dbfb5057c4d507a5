import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseSql } from '../parse-sql.ts';
import { confirmed, previewFor } from '../text/preview.testkit.ts';
import { createScriptedCluster } from './cluster.testkit.ts';

/**
 * Samples in the style of tutorials, dumps, chat messages and terminal sessions, written for this
 * test.
 */
const PASTES = readFileSync(new URL('pastes.txt', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n----\n');
const ACCOUNTS = `CREATE TABLE acc (id INT PRIMARY KEY, name VARCHAR(20), balance DECIMAL(9,2));
  INSERT INTO acc VALUES (1, 'ann', 100), (2, 'bob', 50)`;
/** Matches generic error messages that do not explain the cause. */
const GENERIC_ERROR =
  /Syntax error near|ends unexpectedly|could not be parsed|too complex to parse|not a known statement|This kind of/;

async function outcomeOf(text: string): Promise<string> {
  const parsed = await parseSql(text);
  if (!parsed.ok) return `refused: ${parsed.problem}`;
  const { cluster, replies } = await createScriptedCluster([
    [1, ACCOUNTS],
    [50, text],
  ]);
  const [failure] = cluster.runTo(100).notesOf('statement-failed');
  return failure ? `refused: ${failure.problem}` : `answered: ${JSON.stringify(replies.slice(2))}`;
}

it('every pasted sample either runs or is rejected with a specific explanation', async () => {
  const outcomes: string[] = [];
  for (const text of PASTES) {
    const way = (await previewFor(text)) === null ? '' : 'after a preview, ';
    outcomes.push(`${text}\n=> ${way}${await outcomeOf(await confirmed(text))}\n`);
  }
  expect(outcomes.filter((each) => GENERIC_ERROR.test(each))).toEqual([]);
  await expect(outcomes.join('\n')).toMatchFileSnapshot('pastes.snap.txt');
});
