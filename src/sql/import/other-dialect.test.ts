import { expect, it } from 'vitest';
import { planFileImport } from './plan-file.ts';

const plan = (text: string) => planFileImport({ name: 'a.sql', format: 'sql', text });
const sqlite = (body: string) => `PRAGMA foreign_keys=OFF;\nBEGIN TRANSACTION;\n${body}\nCOMMIT;\n`;
const postgres = (body: string) =>
  `--\n-- PostgreSQL database dump\n--\n\nSET client_encoding = 'UTF8';\n${body}\n`;

const PETS =
  "CREATE TABLE pets(id integer primary key, name text);\nINSERT INTO pets VALUES(1,'Rex');";
const UNTYPED = 'CREATE TABLE t(a, b);\nINSERT INTO t VALUES(1,2);';

it.each([
  ['SQLite', sqlite(UNTYPED)],
  [
    'PostgreSQL',
    postgres('CREATE TABLE public.t (\n id integer\n);\nCOPY public.t (id) FROM stdin;\n1\n\\.'),
  ],
  [
    'PostgreSQL',
    postgres(
      'CREATE TABLE public.t (\n at timestamp without time zone\n);\nINSERT INTO public.t VALUES (NULL);',
    ),
  ],
])('refuses a %s dump with one message', async (dialect, text) => {
  expect(await plan(text)).toEqual({
    tables: [],
    warnings: [expect.stringMatching(`^This is a ${dialect} dump`)],
  });
});

it('imports a simple SQLite dump', async () => {
  const { tables, warnings } = await plan(sqlite(PETS));
  expect(tables).toMatchObject([{ name: 'pets', rowsInFile: 1 }]);
  expect(warnings.join()).not.toContain('SQLite');
});

it('imports the tables that it can read, and names the dialect first', async () => {
  const { tables, warnings } = await plan(sqlite(`${PETS}\n${UNTYPED}`));
  expect(tables[0]).toMatchObject({ name: 'pets', rowsInFile: 1 });
  expect(warnings[0]).toContain('SQLite');
});
