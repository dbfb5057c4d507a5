/**
 * Replays schedules that were recorded on MySQL 8.0.33 without a binary log. Set
 * MYSQL="mysql -u root" to record them again first.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { generateSchedule, type Step } from './schedule.testkit.ts';
import { recordOnServer } from './server.testkit.ts';
import { findDifference } from './simulator.testkit.ts';
import {
  formatRecordings,
  GAP_LOCK_MARK,
  parseRecordings,
  type Recording,
  stepOfLine,
} from './transcript.testkit.ts';

const SEEDS = 300;

interface Schedule {
  readonly title: string;
  readonly steps: readonly Step[];
}

async function loadRecordings(
  name: string,
  schedulesOf: (recorded: readonly Recording[]) => readonly Schedule[],
): Promise<readonly Recording[]> {
  const file = new URL(name, import.meta.url);
  const recorded = parseRecordings(readFileSync(file, 'utf8'));
  const client = process.env['MYSQL'];
  if (!client) return recorded;
  const schedules = schedulesOf(recorded);
  const transcripts = await recordOnServer(
    client,
    schedules.map(({ steps }) => steps),
  );
  const fresh = schedules.map(({ title }, i) => ({ title, lines: transcripts[i] ?? [] }));
  writeFileSync(file, formatRecordings(fresh));
  return fresh;
}

// The recorder adds the last line itself, which reads the table.
const examples = await loadRecordings('examples.txt', (recorded) =>
  recorded.map(({ title, lines }) => ({ title, steps: lines.slice(0, -1).map(stepOfLine) })),
);
const generated = await loadRecordings('schedules.txt', () =>
  Array.from({ length: SEEDS }, (_, i) => ({
    title: `seed ${i + 1}`,
    steps: generateSchedule(i + 1),
  })),
);

describe('as in MySQL', () => {
  for (const { title, lines } of examples)
    it(title, async () => {
      expect(await findDifference(lines, { frozen: true })).toBeNull();
    });
});

it('each generated schedule agrees with MySQL, or is refused where it waits for a gap lock', async () => {
  expect(generated).toHaveLength(SEEDS);
  const refused: string[] = [];
  for (const { title, lines } of generated) {
    const difference = await findDifference(lines);
    if (difference === null) continue;
    expect(lines[difference.at], `${title}, simulated ${difference.simulated}`).toContain(
      GAP_LOCK_MARK,
    );
    expect(difference.simulated).toContain('Waiting for a gap lock is not supported');
    refused.push(title);
  }
  expect(refused).toEqual(['seed 26', 'seed 114', 'seed 231']);
});
