import { describe, expect, it } from 'vitest';
import { DEFAULT_LINK, decodeLink, encodeLink } from '../../scenario/links/link.ts';
import type { Run } from '../../scenario/run.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { wordCount } from '../glossary/prose.ts';
import type { TimedActs } from '../setup/openings.ts';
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
    const { solvedAt, violation } = judge(puzzle, run);
    expect(violation).toBeNull();
    expect(solvedAt).not.toBeNull();
    const decoded = decodeLink(encodeLink({ ...DEFAULT_LINK, run, at: END }));
    if (!decoded.ok) throw new Error(decoded.problem);
    expect(decoded.value.adjusted).toEqual([]);
    expect(judge(puzzle, decoded.value.link.run)).toEqual({ solvedAt, violation: null });
  });

  it.each(puzzle.nearMisses)(
    'rejects a near miss (broken rule: $violates)',
    ({ acts, violates }) => {
      const { solvedAt, violation } = judge(puzzle, runWithActs(puzzle, acts));
      expect(solvedAt).toBeNull();
      expect(violation?.rule ?? null).toBe(violates);
    },
  );

  it('is unsolved with no acts, and before the solution is applied', () => {
    expect(judge(puzzle, puzzle.opening.run).solvedAt).toBeNull();
    const early = judge(puzzle, runWithActs(puzzle, puzzle.solution), puzzle.opening.at);
    expect(early).toEqual({ solvedAt: null, violation: null });
  });

  it('keeps its texts short and free of "!", "simply", and "just"', () => {
    const { title, goal, rules, hints } = puzzle;
    for (const text of [title, goal, ...hints, ...rules.map(({ message }) => message)]) {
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
    expect(judge(puzzle!, otherRun).violation).toMatchObject({ rule: null });
  });
});
