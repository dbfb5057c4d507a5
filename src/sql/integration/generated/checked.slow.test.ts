import * as v from 'valibot';
import { expect, it } from 'vitest';
import { statementSchema } from '../../../scenario/statements/statement-schema.ts';
import {
  actAt,
  idleConfig,
  sqlAct,
  TestCluster,
} from '../../../sim/aurora/integration/test-cluster.testkit.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import { attachChecker } from '../../../verify/attach-checker.testkit.ts';
import { parseSql } from '../../parse-sql.ts';
import { generateCase } from './generate.testkit.ts';

const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? 30) }, (_, i) => i + 1);

it.each(SEEDS)(
  'generated case %i survives a link and printing, and raises no alarm',
  async (seed) => {
    const parsed = await Promise.all(generateCase(seed).map((sql) => parseSql(sql)));
    const statements = parsed.flatMap((each) => (each.ok ? each.value : []));
    for (const statement of statements) {
      expect(v.parse(statementSchema, JSON.parse(JSON.stringify(statement)))).toEqual(statement);
      const again = await parseSql(printStatement(statement));
      expect(again.ok ? printStatement(again.value[0]!) : again).toBe(printStatement(statement));
    }
    const cluster = new TestCluster(
      idleConfig(),
      statements.map((each, i) => actAt(30 * i, sqlAct(101, [each]))),
    );
    attachChecker(cluster);
    let replies = 0;
    cluster.watch(({ envelope }) => envelope.message.type === 'REPLY' && replies++);
    cluster.runTo(30 * statements.length);
    expect(replies).toBe(statements.length);
  },
);
