import { expect, it } from 'vitest';
import { AuroraCommitHistory } from '../../../analysis/compare/aurora-commits.ts';
import { commitStatsAt } from '../../../analysis/compare/commit-stats.ts';
import { MysqlCommitHistory } from '../../../analysis/compare/mysql-commits.ts';
import { totalBytes } from '../../../graphics/scene/lesson-diagrams/write-traffic.ts';
import { createMysqlTimeline } from '../../../scenario/compare/mirrored.ts';
import { createWorld } from '../../../scenario/open.ts';
import { millis } from '../../../sim/engine/time.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import { actAt, createWordRun, ORDER_ID } from '../word-run.ts';
import { simulateTraffic } from './traffic.ts';

it('gives the same bytes for one UPDATE as the Compare view', () => {
  const run = createWordRun({ maxGroups: 1 }, [actAt(1, writeWordAct(ORDER_ID, 'mango', 'W'))]);
  const endUs = millis(199);
  const both = {
    aurora: new AuroraCommitHistory(),
    mysql: new MysqlCommitHistory(),
    mysqlReachedUs: endUs,
  };
  for (const event of createWorld(run).runUntil(endUs)) both.aurora.read(event);
  for (const event of createMysqlTimeline(run).kernel.runUntil(endUs)) both.mysql.read(event);
  const story = simulateTraffic('mango');
  const { aurora, mysql } = commitStatsAt(both, endUs);
  expect([aurora.bytes, mysql.bytes]).toEqual([totalBytes(story.aurora), totalBytes(story.mysql)]);
  // Four disks each receive two pages twice, and a sector each of redo, binlog and checkpoint.
  expect(mysql.bytes).toBe(4 * (2 * 2 * 16_384 + 3 * 512));
  expect(commitStatsAt(both, millis(50)).mysql.bytes).toBe(4 * 2 * 512);
});
