import { spawnSync } from 'node:child_process';

/**
 * Formats an affected-row count. For REPLACE and upserts it reports only whether any row changed,
 * because MySQL counts a changed row twice and Redoscope counts it once.
 */
export const formatAffectedRows = (statement: string, rows: number): string =>
  /^replace |on duplicate key/i.test(statement) ? `changed: ${rows > 0}` : `changed: ${rows}`;

const SETUP_SQL =
  'SET NAMES utf8mb4; CREATE DATABASE redoscope_trial COLLATE utf8mb4_0900_ai_ci; USE redoscope_trial;';

/**
 * Runs the statements on a real MySQL server and returns each result. `client` is the client
 * command, including its connection options.
 */
export function runOnRealMysql(client: string, statements: readonly string[]): readonly string[] {
  const [command = '', ...options] = client.split(' ');
  const queries = statements.map((each) => `${each}; SELECT CONCAT('@@', ROW_COUNT());`);
  const input = [SETUP_SQL, ...queries, 'DROP DATABASE redoscope_trial;'].join('\n');
  const flags = ['--batch', '--force', '--skip-column-names'];
  const { stdout, stderr, error } = spawnSync(command, [...options, ...flags], {
    input,
    encoding: 'utf8',
  });
  if (error) throw error;
  const failed = new Set([...stderr.matchAll(/at line (\d+): /g)].map(([, n]) => Number(n) - 2));
  return [...stdout.matchAll(/(.*?)\n?@@(-?\d+)\n/gs)].map(([, rows = '', count], i) => {
    if (failed.has(i)) return 'refused';
    return count === '-1'
      ? rows || 'no rows'
      : formatAffectedRows(statements[i] ?? '', Number(count));
  });
}
