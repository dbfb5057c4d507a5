/** Runs the JSON examples of the scenario format, and the SQL examples of every docs page. */
import { describe, expect, it } from 'vitest';
import { type Act, open } from '../../node/package/redoscope.ts';
import { parseSql } from '../../sql/parse-sql.ts';
import { DOC_PAGES, examplesIn } from './docs.testkit.ts';

type Statements = Extract<Act, { op: 'sql' }>['statements'];

/** Opens a SQL session on an idle cluster. The returned function fails the test if a statement fails. */
function connect() {
  const cluster = open('quiet');
  return (statements: Statements) => {
    const from = cluster.position().timeUs + 1;
    cluster.intervene({ op: 'sql', session: 101, endpoint: 'cluster', statements, text: '' });
    cluster.seek(from + 200_000);
    const results = [...cluster.events({ type: 'REPLY', actor: 'you1', from })].map(
      ({ result }) => result,
    );
    expect(results).toEqual(statements.map(() => expect.anything()));
    return results.at(-1);
  };
}

async function parse(sql: string): Promise<Statements> {
  const parsed = await parseSql(sql);
  if (!parsed.ok) throw new Error(parsed.problem);
  return parsed.value;
}

describe('the JSON examples in docs/scenario.md', () => {
  const examples = examplesIn('docs/scenario.md', 'json');
  const [file = '', deployment = '', statement = '', ...others] = examples;

  it('are only the three that this file tests', () => {
    expect(others).toEqual([]);
  });

  it('include a scenario file that runs without warnings or violations', () => {
    const cluster = open(file);
    cluster.seek(50_000);
    expect([...cluster.events({ type: 'INTERVENTION' })].map(({ timeUs }) => timeUs)).toEqual(
      expect.arrayContaining([12_850, 40_000]),
    );
    expect([cluster.remarks, cluster.violations()]).toEqual([[], []]);
  });

  it('include a failover to R2, from which the application recovers after error 1290', () => {
    const cluster = open(deployment);
    cluster.seek(45_000_000);
    const endings = [...cluster.events({ actor: 'application' })]
      .flatMap(({ notes }) => notes)
      .filter((note) => note.type === 'request' && note['state'] !== 'started');
    expect(endings).toContainEqual(expect.objectContaining({ instance: 'W', error: 1290 }));
    expect(endings.at(-1)).toMatchObject({ instance: 'R2', state: 'succeeded' });
    expect([cluster.remarks, cluster.violations()]).toEqual([[], []]);
  });

  it('include the syntax tree that the parser produces', async () => {
    expect(await parse("INSERT INTO shop.orders VALUES (7, 'tea')")).toEqual([
      JSON.parse(statement),
    ]);
  });
});

describe('the SQL examples', () => {
  const pages = DOC_PAGES.filter((page) => examplesIn(page, 'sql').length > 0);

  it.each(pages)('in %s succeed and return the rows that their comments state', async (page) => {
    const execute = connect();
    const script = examplesIn(page, 'sql').join('');
    // The script is run in parts, each ending at a "-- returns" comment.
    for (const [, sql = '', expected] of script.matchAll(/(\S.*?)(?:-- returns (.*?)\n|$)/gs)) {
      const result = execute(await parse(sql));
      if (expected === undefined) continue;
      const rows = result?.kind === 'rows' ? result.rows : [];
      expect(rows.map((row) => row.join(', ')).join('; ')).toBe(expected);
    }
  });
});
