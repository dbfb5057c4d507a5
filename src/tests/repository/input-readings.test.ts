/**
 * `input-readings.txt` lists ordinary SQL and log inputs, each with how it is read. Users rely on those
 * readings, so review every changed line. To add an input, end it with `=>` and run Vitest with `-u`.
 */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { read } from '../../analysis/edited-log/table/read.testkit.ts';
import { findAnswers } from '../../analysis/edited-log/table.ts';
import { toPlainSql } from '../../sql/parse-sql.ts';
import { loadMarkdownFor } from '../../sql/text/markdown/load-markdown.ts';
import { statementsOf } from '../../sql/text/preview.testkit.ts';
import { needsPreview } from '../../sql/text/preview.ts';
import { messagesOf, type SqlReading } from '../../sql/text/sql-reading.ts';

const TABLE = readFileSync(new URL('input-readings.txt', import.meta.url), 'utf8');
const INPUTS = [...TABLE.matchAll(/^==== (\w+)\n(.*?)\n=>/gms)];

const format = ({ sql }: SqlReading): string =>
  statementsOf(sql)
    .map((each) => `${each};`)
    .join(' ') || 'nothing';

async function describeSql(text: string): Promise<readonly string[]> {
  const reading = await toPlainSql(text);
  const dashes = reading.unclearDashes.map((words) => `asks about “${words.trim()}”`);
  const way = needsPreview(reading) ? 'previews' : 'runs';
  return [`${way}: ${format(reading)}`, ...dashes, ...messagesOf(reading)];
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

it('a preview runs what it shows, and drops nothing more', async () => {
  for (const [, , text = ''] of INPUTS.filter(([, kind]) => kind === 'SQL')) {
    const reading = await toPlainSql(text);
    const again = await toPlainSql(reading.preview());
    expect([format(again), again.dropped]).toEqual([format(reading), []]);
  }
});
