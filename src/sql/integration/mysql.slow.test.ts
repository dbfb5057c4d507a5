import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { expect, it } from 'vitest';
import { statementSchema } from '../../scenario/statements/statement-schema.ts';
import {
  actAt,
  idleConfig,
  sqlAct,
  TestCluster,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { QueryReply } from '../../sim/aurora/messages/messages.ts';
import type { Value } from '../../sim/database/ids.ts';
import { printStatement } from '../../sim/database/statements/print-statement.ts';
import { attachChecker } from '../../verify/attach-checker.testkit.ts';
import { parseSql } from '../parse-sql.ts';
import { formatAffectedRows, runOnRealMysql } from './mysql.testkit.ts';

/**
 * A transcript recorded on MySQL 8.0.33. Each statement follows `> `, with its result on the next
 * lines.
 */
const RECORDED = readFileSync(new URL('mysql.txt', import.meta.url), 'utf8');
const STATEMENTS = RECORDED.match(/(?<=^> ).*/gm) ?? [];

const transcript = (results: readonly string[]): string =>
  STATEMENTS.map((statement, i) => `> ${statement}\n${results[i]}\n`).join('');

const cell = (value: Value): string =>
  String(value ?? 'NULL')
    .replaceAll('\\', '\\\\')
    .replaceAll('\n', '\\n')
    .replaceAll('\t', '\\t');

function textOf(statement: string, reply: QueryReply | undefined): string {
  if (reply === undefined) return 'no answer';
  const { result } = reply;
  if (result === null) return 'refused';
  if (result.kind === 'done') return formatAffectedRows(statement, result.changed);
  return result.rows.map((row) => row.map(cell).join('\t')).join('\n') || 'no rows';
}

/**
 * Runs the statements on a simulated cluster, with invariant checking, and returns the formatted
 * results.
 */
async function simulatedResults(): Promise<readonly string[]> {
  const parseResults = await Promise.all(STATEMENTS.map((each) => parseSql(each)));
  for (const [i, parsed] of parseResults.entries()) {
    for (const statement of parsed.ok ? parsed.value : []) {
      expect(await parseSql(printStatement(statement)), STATEMENTS[i]).toEqual(parsed);
      expect(v.parse(statementSchema, statement)).toEqual(statement);
    }
  }
  const acts = parseResults.flatMap((parsed, i) =>
    parsed.ok ? [actAt(50 * i, sqlAct(101, parsed.value))] : [],
  );
  const cluster = new TestCluster(idleConfig({ groups: 8 }), acts);
  attachChecker(cluster);
  const replies: QueryReply[] = [];
  cluster.watch(({ envelope: { message } }) => message.type === 'REPLY' && replies.push(message));
  cluster.runTo(50 * parseResults.length);
  return STATEMENTS.map((text, i) =>
    parseResults[i]?.ok ? textOf(text, replies.shift()) : 'refused',
  );
}

it('returns the same results as the recorded MySQL server', async () => {
  expect(transcript(await simulatedResults())).toBe(RECORDED);
  // Set MYSQL="mysql -u root" to also check the transcript against a real server.
  const client = process.env['MYSQL'];
  if (client) expect(transcript(runOnRealMysql(client, STATEMENTS))).toBe(RECORDED);
});
