/** `PRACTICE_SEEDS=500` checks that many seeds of each kind, and prints the results. */
import { createHash } from 'node:crypto';
import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { PRACTICE_NAMES } from '../questions/names.ts';
import { formatAnswer, type Problem, parseAnswer } from './problem.ts';
import { createProblem } from './problems.ts';
import { readLogs, SOLVERS } from './solver.testkit.ts';

const REQUESTED_SEEDS = process.env['PRACTICE_SEEDS'];
const SEEDS = range(1, Number(REQUESTED_SEEDS ?? 60) + 1);

const textOf = ({ prompt, facts }: Problem): string => [prompt.headline, ...facts].join('\n');

const answersOf = ({ choices, isMultiple }: Problem): readonly string[] =>
  isMultiple
    ? range(2 ** choices.length).map((bits) =>
        formatAnswer(choices.filter((_, i) => bits & (1 << i))),
      )
    : choices;

function drawUnanswered({ draw, view }: Problem, widthPx = 1_440) {
  const time = { shownUs: view.timeUs, rateUs: 500, reducedMotion: true };
  const viewport = { widthPx, heightPx: 420, theme: 'light', measure: estimateTextWidth } as const;
  const { actors, front } = draw({ answer: null, step: null, view, time }, viewport);
  const items = [...actors, ...front];
  const texts = items.flatMap((item) => (item.kind === 'text' ? item.text : []));
  return { ids: items.map(({ id }) => id), text: texts.join(' ') };
}

/** The picture must show the facts that the solver read, and none of the solution's marks. */
function checkPicture(problem: Problem, widthPx: number): void {
  const { ids, text } = drawUnanswered(problem, widthPx);
  const facts = textOf(problem);
  const matching = (pattern: RegExp) => ids.flatMap((id) => pattern.exec(id)?.[0] ?? []).sort();
  const { logs, ends } = readLogs(facts);
  expect(matching(/\w\d\.record-\d+/)).toEqual(
    logs.flatMap(({ node, stored }) => stored.map((lsn) => `${node}.record-${lsn}`)).sort(),
  );
  expect(matching(/^end-\d+/)).toEqual(ends.map(({ lsn }) => `end-${lsn}`));
  expect(matching(/\w\d(?=\.down$)/)).toEqual(facts.match(/\w\d(?= is down| did not)/g) ?? []);
  for (const [, key, item] of facts.matchAll(/page, row (\d+) is (\w+)/g))
    expect(text).toContain(`${key} ${item}`);
  for (const [, lsn, key, item] of facts.matchAll(/(\d+) sets row (\d+) to (\w+)/g))
    expect(text).toContain(`${lsn}: row ${key} = ${item}`);
  expect(matching(/scl|complete|solution|annulled|applied|read-point-line/)).toEqual([]);
  expect(`${text} ${problem.facts}`).not.toMatch(/SCL|VCL|VDL|quorum|durable|wait|stall|of 4|…/);
}

function checkFeedback(problem: Problem): void {
  for (const answer of answersOf(problem)) {
    const { headline, detail } = problem.judge(answer);
    expect(parseAnswer(problem, answer)).toBe(answer);
    expect(headline.startsWith('Right')).toBe(answer === problem.solution);
    expect(headline + detail).not.toMatch(/undefined|NaN|Infinity/);
  }
}

/** Returns how often the best fixed guess is right. */
const bestGuess = (solutions: readonly unknown[]): number =>
  Math.max(...solutions.map((guess) => solutions.filter((each) => each === guess).length)) /
  solutions.length;

describe.each(PRACTICE_NAMES)('%s', (name) => {
  it('can be solved from what is shown, but not by a fixed guess', {
    timeout: 500 * SEEDS.length,
  }, () => {
    const results = SEEDS.map((seed) => {
      const problem = createProblem(name, seed);
      expect(SOLVERS[name](textOf(problem)), `seed ${seed}`).toBe(problem.solution);
      expect(answersOf(problem)).toContain(problem.solution);
      checkPicture(problem, seed % 3 === 0 ? 390 : 1_440);
      checkFeedback(problem);
      return { value: problem.solution, position: answersOf(problem).indexOf(problem.solution) };
    });
    const byValue = bestGuess(results.map(({ value }) => value));
    const byPosition = bestGuess(results.map(({ position }) => position));
    if (REQUESTED_SEEDS)
      process.stdout.write(
        `${name}: ${results.length} agree; best guess ${byValue} by value, ${byPosition} by position\n`,
      );
    expect(Math.max(byValue, byPosition)).toBeLessThanOrEqual(0.5);
  });

  // Teachers set seeds as homework. If this fails, restore the problem instead of the snapshot.
  it('keeps the problems of published seeds', () => {
    const lines = [...range(21), 0xffff_ffff].map((seed) => {
      const problem = createProblem(name, seed);
      const { run, choices, solution } = problem;
      expect(run.scenario.config.engine).toBe(8);
      // The data is hashed without its wording, which may improve.
      const data = JSON.stringify([
        run.interventions,
        textOf(problem).match(/\w*\d|[SV].L/g),
        choices,
      ]);
      return `${seed}: ${solution} ${createHash('sha256').update(data).digest('hex').slice(0, 12)}`;
    });
    expect(lines).toMatchSnapshot();
  });
});

it.each([
  ['practice-vdl', 7, '1529', 'You chose the volume complete LSN (VCL), not the VDL.'],
  ['practice-vdl', 7, '1530', 'You rounded up to the end of a mini-transaction.'],
  ['practice-vdl', 7, '1532', 'You counted records beyond a gap.'],
  ['practice-vdl', 7, '1527', 'You stopped inside a mini-transaction.'],
  ['practice-quorum', 7, 'none', 'A normal read needs one up-to-date node, not a quorum.'],
  [
    'practice-quorum',
    3,
    'write-read-recover',
    'Three nodes are a read quorum, not a write quorum.',
  ],
  ['practice-page', 7, 'soap', 'You applied a record above the read point.'],
  ['practice-page', 7, 'chair', 'You read the old page without applying its redo records.'],
  ['practice-recovery', 7, 't1', 'You dropped T2, but the highest SCL covers its commit record.'],
  // Every reply has T1, but also T5, which is lost.
  [
    'practice-recovery',
    9475,
    'none',
    'You dropped T1, but the highest SCL covers its commit record.',
  ],
  ['practice-recovery', 7, 't1-t2-t4', 'You kept T4, but it lies beyond a gap in every reply.'],
] as const)('%s, seed %i: names the mistake behind %s', (name, seed, answer, headline) => {
  expect(createProblem(name, seed).judge(answer).headline).toBe(headline);
});
