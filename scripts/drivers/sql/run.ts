/**
 * `npm run test:sql`: runs generated statements on the simulator and on a real MySQL 8.0, and fails
 * unless each agrees or is refused by name. `-- --seeds 1..500` chooses the cases, and `--write`
 * records them for the unit test. It needs `mysqld` on `PATH`.
 */
import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { rollups } from 'd3-array';
import {
  agrees,
  formatOutcome,
  isRefusal,
  type Outcome,
  RECORDED_FILE,
  type RecordedStep,
  startSimulator,
} from '../../../src/sql/integration/generated/compare.testkit.ts';
import { generateCase } from '../../../src/sql/integration/generated/generate.testkit.ts';
import { AURORA_DEFAULTS, requireMysqlVersion, startMysql } from '../mysql-server.ts';
import { Workspace } from '../workspace.ts';
import { checkCollations } from './collations.ts';

const { values: options } = parseArgs({
  options: {
    seeds: { type: 'string', default: '1..2000' },
    write: { type: 'boolean' },
    collations: { type: 'boolean' },
  },
});
const [first = 1, last = first] = options.seeds.split('..').map(Number);
const version = requireMysqlVersion();
const workspace = new Workspace();
await workspace.installClients();
const server = await startMysql(workspace, 'server', [
  ...AURORA_DEFAULTS,
  '--innodb-flush-log-at-trx-commit=0',
]);

const counts = { agreed: 0, failed: 0, different: 0 };
const refusals: string[] = [];

async function connect() {
  const session = await server.connect();
  await session.query('SET NAMES utf8mb4; DROP DATABASE IF EXISTS d');
  async function run(sql: string): Promise<Outcome> {
    try {
      const [result] = await session.query({
        sql,
        typeCast: (field) =>
          field.type === 'BIT' ? (field.buffer()?.at(-1) ?? null) : field.string('utf8'),
      });
      return Array.isArray(result)
        ? { rows: result as string[][] }
        : { changed: (result as { affectedRows: number }).affectedRows };
    } catch (error) {
      return { error: (error as { readonly errno: number }).errno };
    }
  }
  return { run, close: () => session.destroy() };
}

const ALL_ROWS = 'SELECT * FROM t';

/** Runs a case up to its first difference. After each write, it also compares the whole table. */
async function runCase(seed: number): Promise<readonly RecordedStep[]> {
  const [simulate, mysql] = [startSimulator(), await connect()];
  const steps: RecordedStep[] = [];
  const readCounter = async () =>
    /AUTO_INCREMENT=\d+/.exec(JSON.stringify(await simulate('SHOW CREATE TABLE t')))?.[0];
  async function compare(sql: string, simulated: Outcome): Promise<boolean> {
    const expected = await mysql.run(sql);
    steps.push([sql, expected]);
    if (agrees(sql, simulated, expected)) return true;
    const show = (outcome: Outcome) =>
      'error' in outcome ? outcome.error : formatOutcome(sql, outcome);
    const context = steps.filter(
      ([text], i) =>
        /^(?:CREATE|ALTER)/.test(text) || i >= steps.length - (sql === ALL_ROWS ? 2 : 1),
    );
    const before = steps.slice(0, -1).findLast(([text]) => text === ALL_ROWS)?.[1];
    console.log(
      `\nSeed ${seed}\n${context.map(([text]) => text).join('\n')}\n  Before:    ${before ? show(before) : ''}\n  Redoscope: ${show(simulated)}\n  MySQL:     ${show(expected)}`,
    );
    counts.different++;
    return false;
  }
  async function judge(sql: string, simulated: Outcome): Promise<boolean> {
    if (isRefusal(simulated)) {
      steps.push([sql]);
      refusals.push(`${Object.values(simulated)}`);
    } else if (await compare(sql, simulated)) counts['error' in simulated ? 'failed' : 'agreed']++;
    else return false;
    return true;
  }
  for (const sql of generateCase(seed)) {
    const counter = await readCounter();
    const simulated = await simulate(sql);
    const isWrite = /^(?:INSERT|REPLACE|UPDATE|DELETE|ALTER)/.test(sql);
    const goesOn =
      (await judge(sql, simulated)) &&
      // The rest of the case needs its table, and the same AUTO_INCREMENT counter on both sides.
      !('error' in simulated && /^(?:CREATE|ALTER)/.test(sql)) &&
      (!isWrite || (await compare(ALL_ROWS, await simulate(ALL_ROWS)))) &&
      !(isRefusal(simulated) && counter !== (await readCounter()));
    if (!goesOn) break;
  }
  mysql.close();
  return steps;
}

if (options.collations) counts.different += await checkCollations(await server.connect());
else {
  const cases: (readonly RecordedStep[])[] = [];
  for (let seed = first; seed <= last; seed++) cases.push(await runCase(seed));
  if (options.write)
    writeFileSync(
      RECORDED_FILE,
      `${cases
        .flat()
        .map((step) => JSON.stringify(step))
        .join('\n')}\n`,
    );
  const kindOf = (message: string) =>
    message
      .replace(
        /'(?:[^']|'')*'|"\w+"|`\w+`|-?\d[\d.e-]*|\b(?:[abcn]|id|\w+_\w+)\b(?! [a-z]{5})|\b[A-Z]{3,}(?:\(.*?\))?/g,
        '…',
      )
      .slice(0, 110);
  const kinds = rollups(refusals, (all) => all.length, kindOf).toSorted((a, b) => b[1] - a[1]);
  console.log(
    `\nThe commonest refusals:\n${kinds
      .slice(0, 15)
      .map(([kind, count]) => `${`${count}`.padStart(7)} ${kind}`)
      .join('\n')}`,
  );
  console.log(
    `\nMySQL ${version}: ${counts.agreed} results and ${counts.failed} errors agree, ${refusals.length} statements are refused, and ${counts.different} differ.`,
  );
}
workspace.stopAll();
process.exit(counts.different > 0 ? 1 : 0);
