import { expect, it } from 'vitest';
import { loadMarkdownFor } from '../markdown/load-markdown.ts';
import { readSql } from '../read-sql.ts';

async function noticesOf(text: string, instance?: string) {
  await loadMarkdownFor(text);
  return readSql(text, 'standard', instance).notices;
}

const script = (first: string, second: string): string =>
  `${first}\nINSERT INTO t VALUES (1);\n${second}\nINSERT INTO t VALUES (2);`;

it.each([
  script('-- On the writer', '-- On the read replica, where this must fail'),
  script('# Primary:', '# Replica:'),
  script('/* writer */', '/* reader endpoint */'),
  script('-- === master ===', '-- === slave 2 ==='),
  script('', '-- This fails on an Aurora Replica'),
  script('', '-- Now connect to the reader instance'),
  script('', '-- on R1'),
  script('', '-- Standby (read-only)'),
  'SELECT 1; -- run on the replica',
  'On the writer:\n\n```sql\nSELECT 1;\n```\n\n### On the **replica**\n\n```sql\nSELECT 2;\n```',
])('says that all of %j goes to the writer, and how to reach a replica', async (text) => {
  expect(await noticesOf(text)).toEqual([
    expect.stringMatching(/all of it goes to the writer.*“Send to”/),
  ]);
});

it.each([
  script('-- On the writer', ''),
  script('-- Check the replica lag', '-- Alert on replica lag'),
  "INSERT INTO t VALUES ('on the replica');",
  'SELECT * FROM\nreaders\nWHERE id = 1; -- all of them',
  'SELECT\n  reader\nFROM t;',
  '-- On the replica',
])('has no notice for %j', async (text) => {
  expect(await noticesOf(text)).toEqual([]);
});

it('names a chosen instance, and only if the text is meant for two', async () => {
  expect(await noticesOf(script('-- On the replica', ''), 'R1')).toEqual([]);
  expect(await noticesOf(script('-- On the writer', '-- On the replica'), 'R1')).toEqual([
    expect.stringContaining('all of it goes to R1.'),
  ]);
});

it('does not mistake its own notice for a name, when a draft quotes it', async () => {
  const [notice] = (await noticesOf(script('', '-- On the replica'))) ?? [];
  expect(await noticesOf(`SELECT 1;\n-- ${notice}`)).toEqual([]);
});
