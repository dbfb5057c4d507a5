/**
 * `input-readings.txt` lists ordinary SQL and log inputs, each with how it is read. Users rely on those
 * readings, so review every changed line. To add an input, end it with `=>` and run Vitest with `-u`.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { read } from './analysis/edited-log/table/read.testkit.ts';
import { findAnswers } from './analysis/edited-log/table.ts';
import { toPlainSql } from './sql/parse-sql.ts';
import { loadMarkdownFor } from './sql/text/markdown/load-markdown.ts';
import { messagesOf, quoteStatement, type SqlReading } from './sql/text/sql-reading.ts';
import { statementsOf, toDraft } from './web/workbench/sql-console/question/ask.ts';

const TABLE = readFileSync(new URL('input-readings.txt', import.meta.url), 'utf8');
const INPUTS = [...TABLE.matchAll(/^==== (\w+)\n(.*?)\n=>/gms)];

const format = (reading: SqlReading): string => statementsOf(reading).join(' ') || 'nothing';

async function describeSql(text: string): Promise<readonly string[]> {
  const whole = await toPlainSql(text, () => true);
  if (whole.doubts.length === 0) return [`runs: ${format(whole)}`, ...messagesOf(whole)];
  return [
    `asks about ${whole.doubts.map(({ sql }) => quoteStatement(sql)).join(', ')}`,
    `with: ${format(whole)}`,
    `without: ${format(await toPlainSql(text))}`,
  ];
}

const describeLog = (text: string): readonly string[] => [
  read(text),
  ...findAnswers(text).map(([line, answered]) => `with “${line}”: ${read(answered)}`),
];

async function tabulate(save = (text: string) => text): Promise<string> {
  const entries = INPUTS.map(async ([, kind, text = '']) => {
    await loadMarkdownFor(text);
    const lines = await (kind === 'SQL' ? describeSql : describeLog)(save(text));
    return `==== ${kind}\n${text}\n=> ${lines.join('\n   ')}\n`;
  });
  return (await Promise.all(entries)).join('\n');
}

it('reads each input as the table says', async () => {
  await expect(await tabulate()).toMatchFileSnapshot('input-readings.txt');
});

it.each(['\r\n', '\r', ' \n'])('reads them alike if their lines end with %j', async (end) => {
  expect(await tabulate((text) => `${text}\n`.replaceAll('\n', end))).toBe(await tabulate());
});

it.each([true, false])(
  'the answer %s runs what the question showed, and asks no more',
  async (answer) => {
    for (const [, , text = ''] of INPUTS.filter(([, kind]) => kind === 'SQL')) {
      const chosen = await toPlainSql(text, () => answer);
      // A paste goes on as a draft, and a file as its plain SQL.
      for (const next of [toDraft(chosen), chosen.sql])
        expect(await describeSql(next)).toEqual([`runs: ${format(chosen)}`]);
    }
  },
);
