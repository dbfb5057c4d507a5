import { describe, expect, it } from 'vitest';
import type { TimedActs } from '../../scenario/demonstrations/demonstration.ts';
import { sqlAct } from '../../scenario/demonstrations/demonstration.ts';
import { DEFAULT_LINK, decodeLink, encodeLink } from '../../scenario/links/link.ts';
import type { Run } from '../../scenario/run.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import type { FaultInjection } from '../../sim/database/statements/system.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { insertOrder, USER_SESSION } from '../chapters/setup/lesson-acts.ts';
import { wordCount } from '../glossary/prose.ts';
import { judgePuzzleRun, type PuzzleVerdict } from './judge.ts';
import type { Puzzle } from './puzzle.ts';
import { PUZZLES } from './puzzles.ts';

/** The position up to which runs are judged. Every solution finishes before it. */
const END = endOfInstant(millis(1_500));

function judge(puzzle: Puzzle, run: Run, upTo = END): PuzzleVerdict {
  const judging = judgePuzzleRun(puzzle, run, upTo);
  for (let next = judging.next(); ; next = judging.next()) if (next.done) return next.value;
}

/** Returns the puzzle's initial run with the user's `acts` appended. */
function runWithActs({ opening: { run } }: Puzzle, acts: TimedActs): Run {
  const userInterventions = acts.map(([ms, act]) => ({
    at: endOfInstant(Math.round(millis(ms))),
    act,
  }));
  return { ...run, interventions: [...run.interventions, ...userInterventions] };
}

it('gives every puzzle a unique id', () => {
  expect(new Set(PUZZLES.map(({ id }) => id)).size).toBe(PUZZLES.length);
});

describe.each(PUZZLES.map((puzzle) => [puzzle.id, puzzle] as const))('puzzle %s', (_, puzzle) => {
  it('is solved by its solution, also after a round trip through a link', () => {
    const run = runWithActs(puzzle, puzzle.solution);
    const verdict = judge(puzzle, run);
    expect(verdict.is).toBe('solved');
    const decoded = decodeLink(encodeLink({ ...DEFAULT_LINK, run, at: END }));
    if (!decoded.ok) throw new Error(decoded.problem);
    expect(decoded.value.adjusted).toEqual([]);
    expect(judge(puzzle, decoded.value.link.run)).toEqual(verdict);
  });

  it.each(puzzle.nearMisses)(
    'rejects a near miss (broken rule: $violates)',
    ({ acts, violates }) => {
      expect(judge(puzzle, runWithActs(puzzle, acts))).toMatchObject(
        violates ? { is: 'broken', rule: violates } : { is: 'unsolved' },
      );
    },
  );

  it('is unsolved with no acts, and before the solution is applied', () => {
    expect(judge(puzzle, puzzle.opening.run).is).not.toBe('solved');
    const early = judge(puzzle, runWithActs(puzzle, puzzle.solution), puzzle.opening.at);
    expect(early.is).toBe('unsolved');
  });

  it('keeps its texts short and free of "!", "simply", and "just"', () => {
    const { title, goal, headline, detail, rules, hints } = puzzle;
    for (const text of [
      title,
      goal,
      headline,
      detail,
      ...hints,
      ...rules.map(({ message }) => message),
    ]) {
      expect(wordCount(text)).toBeLessThanOrEqual(70);
      expect(text).not.toMatch(/!|\bsimply\b|\bjust\b/i);
    }
  });
});

describe('a run that does not start from the puzzle’s setup', () => {
  const [puzzle] = PUZZLES;
  const { run } = puzzle!.opening;

  it.each([
    ['a different seed', { ...run, seed: run.seed + 1 }],
    [
      'different cluster settings',
      {
        ...run,
        scenario: { ...run.scenario, config: { ...run.scenario.config, allocationLimit: 20 } },
      },
    ],
    [
      'an act before the puzzle starts',
      runWithActs({ ...puzzle! }, [[1, { op: 'crash', target: 'A1' }]]),
    ],
  ])('is rejected: %s', (_, otherRun) => {
    expect(judge(puzzle!, otherRun).is).toBe('invalid');
  });
});

const simulate = (fault: FaultInjection): Act =>
  sqlAct(USER_SESSION, 'cluster', {
    kind: 'system',
    does: 'simulate',
    fault,
    ppm: 1e6,
    seconds: 5,
  });
const crashBySql = (endpoint: string): Act =>
  sqlAct(USER_SESSION, endpoint, { kind: 'system', does: 'crash', what: 'instance' });
const DISK_FAILURE = simulate({ is: 'disk-failure', in: null });
const CONGESTION = simulate({ is: 'disk-congestion', in: null, fromMs: 600, toMs: 700 });
const REPLICA_FAILURE = simulate({ is: 'replica-failure', replica: null });
const kill = (target: string): Act => ({ op: 'crash', target });
const restart = (target: string): Act => ({ op: 'restore', target });
const slow = (target: string): Act => ({ op: 'slow', target, on: true });

/** Judges acts that are applied one millisecond after the puzzle's start. */
function judgeActs(id: string, acts: readonly Act[]): PuzzleVerdict {
  const puzzle = PUZZLES.find((each) => each.id === id)!;
  const ms = puzzle.opening.at.timeUs / 1_000 + 1;
  return judge(
    puzzle,
    runWithActs(
      puzzle,
      acts.map((act) => [ms, act]),
    ),
  );
}

it.each<[string, string, string, readonly Act[]]>([
  ['stop-commits', 'nodes-only', 'A1 restarted', [kill('A1'), restart('A1')]],
  ['stop-commits', 'nodes-only', 'A1 slowed down', [slow('A1')]],
  ['stop-commits', 'nodes-only', 'Disk failure injected with SQL', [DISK_FAILURE]],
  ['stop-commits', 'nodes-only', 'Disk congestion injected with SQL', [CONGESTION]],
  ['stop-commits', 'nodes-only', 'Writer crashed with SQL', [crashBySql('cluster')]],
  ['stop-commits', 'three', 'C1 killed', ['A1', 'B2', 'C3', 'C1'].map(kill)],
  ['without-the-zone', 'zone-stays-down', 'C2 is running', [restart('C2')]],
  ['late-replica', 'no-replica', 'Replica failure injected with SQL', [REPLICA_FAILURE]],
  ['late-replica', 'no-replica', 'R1 crashed with SQL', [crashBySql('R1')]],
  [
    'late-replica',
    'zones-connected',
    'Availability Zone C partitioned',
    [{ op: 'isolate-zone', az: 'C', on: true }],
  ],
  ['three-records', 'nodes-stay', 'Disk failure injected with SQL', [DISK_FAILURE]],
  ['three-records', 'one-crash', 'Writer killed', [crashBySql('cluster'), kill('W')]],
  ['two-slow-nodes', 'slow-only', 'Disk congestion injected with SQL', [CONGESTION]],
  ['two-slow-nodes', 'two-slow', 'Only A1 is slow', [slow('A1'), slow('C1')]],
  ['without-the-writer', 'writer-off', 'The writer is no longer down', [restart('W')]],
])('%s reports that the rule %s is broken: %s', (id, rule, cause, acts) => {
  expect(judgeActs(id, acts)).toEqual({
    is: 'broken',
    rule,
    explanation: expect.stringContaining(cause),
  });
});

const WRITE = insertOrder(7, 'tea');

it.each<[string, RegExp, readonly Act[]]>([
  [
    'stop-commits',
    /^A3, B4,? and C3 share PG 1 and PG 3, and 3 of 6/,
    [...['A3', 'B4', 'C3'].map(kill), WRITE],
  ],
  ['two-slow-nodes', /write quorum without B3 and C4\./, ['B3', 'C4'].map(slow)],
])('%s explains a solution other than its own: %s', (id, explanation, acts) => {
  expect(judgeActs(id, acts)).toMatchObject({
    is: 'solved',
    explanation: expect.stringMatching(explanation),
  });
});

it('reports that a run cannot be checked if the simulation throws', () => {
  const puzzle = PUZZLES[0]!;
  const { scenario } = puzzle.opening.run;
  const impossible = { ...scenario, config: { ...scenario.config, groups: -1 } };
  const run = { ...puzzle.opening.run, scenario: impossible };
  expect(judge({ ...puzzle, opening: { ...puzzle.opening, run } }, run)).toEqual({
    is: 'invalid',
    explanation: expect.stringContaining('simulator error'),
  });
});
