/** `PRACTICE_SEEDS=500` checks that many seeds of each kind, and prints the results. */
import { createHash } from 'node:crypto';
import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { RunSource } from '../../analysis/cluster/run-source.testkit.ts';
import { createProblemRenderer } from '../../graphics/scene/log/problem-renderer.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { findIllegibleTexts, sceneItems, sceneTexts } from '../../graphics/scene/texts.testkit.ts';
import { needsEngineNotice } from '../../scenario/links/engine-notice.ts';
import { PRACTICE_NAMES } from '../names.ts';
import {
  formatAnswer,
  isSoundAnswer,
  type Problem,
  type ProblemScene,
  parseAnswer,
} from './problem.ts';
import { createProblem } from './problems.ts';
import { readLogs, SOLVERS, SOUND_ANSWERS } from './solver.testkit.ts';
import { tasksOf } from './tasks.ts';

const REQUESTED_SEEDS = process.env['PRACTICE_SEEDS'];
const SEEDS = range(1, Number(REQUESTED_SEEDS ?? 60) + 1);

const textOf = ({ prompt, facts }: Problem): string => [prompt.headline, ...facts].join('\n');

const answersOf = ({ choices, isMultiple }: Problem): readonly string[] =>
  isMultiple
    ? range(2 ** choices.length).map((bits) =>
        formatAnswer(choices.filter((_, i) => bits & (1 << i))),
      )
    : choices;

/** The picture on screens of 1440 × 900, 1280 × 720 and 390 × 844 pixels. It is never lower. */
const SIZES = [
  { widthPx: 390, heightPx: 400 },
  { widthPx: 1_440, heightPx: 590 },
  { widthPx: 1_280, heightPx: 400 },
];
type Size = (typeof SIZES)[number];

function draw({ modelOf, posed }: Problem, size: Size, changes: Partial<ProblemScene> = {}) {
  const scene = { answer: null, step: null, source: posed, ...changes };
  return createProblemRenderer({ ...size, measure: estimateTextWidth })(modelOf(scene), {
    theme: 'light',
    shownUs: scene.source.view.timeUs,
    rateUs: 500,
    reducedMotion: true,
  }).scene;
}

/** The picture must show the facts that the solver read, and none of the solution's marks. */
function checkPicture(problem: Problem, size: Size): void {
  const scene = draw(problem, size);
  const ids = sceneItems(scene).map(({ id }) => id.replace(/\.lane-\d/, ''));
  const texts = sceneTexts(scene);
  const facts = textOf(problem);
  const matching = (pattern: RegExp) => ids.flatMap((id) => pattern.exec(id)?.[0] ?? []).sort();
  const { logs, ends } = readLogs(facts);
  const cells = (kind: 'stored' | 'missing') =>
    logs.flatMap((log) => log[kind].map((lsn) => `${log.node}.record-${lsn}`)).sort();
  if (logs.length > 0) {
    expect(matching(/\w\d\.record-\d+$/)).toEqual(cells('stored'));
    expect(matching(/\w\d\.record-\d+(?=-missing)/)).toEqual(cells('missing'));
    // A reader can count from the nearest label.
    expect(matching(/^axis\.lsn-/).length).toBeGreaterThanOrEqual(4);
  }
  expect(matching(/span-\d+(?=-end)/)).toEqual(ends.map(({ lsn }) => `span-${lsn}`));
  expect(texts).toEqual(expect.arrayContaining(facts.match(/T\d(?= spans)/g) ?? []));
  expect(matching(/^\w\d(?=\.down$)/)).toEqual(facts.match(/\w\d(?= is down| did not)/g) ?? []);
  for (const [, lsn, key, item] of facts.matchAll(/(\d+) sets row (\d+) to (\w+)/g)) {
    expect(texts).toContain(`${lsn}: row ${key} = ${item}`);
    expect(texts).toContain(`#${key} ${new RegExp(`page, row ${key} is (\\w+)`).exec(facts)![1]}`);
  }
  expect(matching(/scl|^marker:|annulled|applied|read-point|^group|built-/)).toEqual([]);
  expect(`${texts} ${problem.facts}`).not.toMatch(
    /SCL|VCL|VDL|quorum|durable|after a gap|wait|stall|of 4|…/,
  );
  expect(findIllegibleTexts(scene)).toEqual([]);
}

function checkFeedback(problem: Problem): void {
  const misjudged = answersOf(problem)
    .map((answer) => ({ answer, ...problem.judge(answer) }))
    .filter(
      ({ answer, headline, detail }) =>
        parseAnswer(problem, answer) !== answer ||
        headline.startsWith('Right') !== isSoundAnswer(problem, answer) ||
        /undefined|NaN|Infinity/.test(headline + detail),
    );
  expect(misjudged).toEqual([]);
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
      checkPicture(problem, SIZES[seed % SIZES.length]!);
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

  it.each(SIZES)('draws every answer and step legibly at $widthPx px', (size) => {
    for (const seed of [1, 7, 9]) {
      const problem = createProblem(name, seed);
      const run = new RunSource(problem.run);
      const scenes = [
        ...answersOf(problem)
          .slice(0, 10)
          .map((answer) => draw(problem, size, { answer })),
        ...problem.steps.map((step) =>
          draw(problem, size, { step, source: run.to(step.toUs).source() }),
        ),
      ];
      for (const scene of scenes) expect(findIllegibleTexts(scene), `seed ${seed}`).toEqual([]);
    }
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

const SWEPT_SEEDS = range(1, Number(REQUESTED_SEEDS ?? 200) + 1);
const KINDS = PRACTICE_NAMES.flatMap((name) =>
  (tasksOf(name).length > 0 ? tasksOf(name) : [null]).map((task) => ({ name, task })),
);

it.each(KINDS)(
  'accepts exactly the sound answers to $name, task $task',
  { timeout: 500 * SWEPT_SEEDS.length },
  ({ name, task }) => {
    const ambiguous = SWEPT_SEEDS.filter((seed) => {
      const problem = createProblem(name, seed, task);
      const accepted = answersOf(problem).filter((answer) => isSoundAnswer(problem, answer));
      expect(new Set(accepted), `seed ${seed}`).toEqual(
        new Set(SOUND_ANSWERS[name](textOf(problem))),
      );
      expect(SOLVERS[name](textOf(problem)), `seed ${seed}`).toBe(problem.solution);
      checkFeedback(problem);
      return accepted.length > 1;
    });
    if (REQUESTED_SEEDS)
      process.stdout.write(
        `${name} ${task ?? ''}: ${ambiguous.length} of ${SWEPT_SEEDS.length} have another sound answer\n`,
      );
    expect(ambiguous.length > 0).toBe(name !== 'practice-page' && task !== 'scl');
  },
);

it.each([
  ['practice-vdl', 4, /^Right if you count copies, but SCLs give \d+/, 'Figure 3'],
  ['practice-recovery', 18, /^Right under another safe rule, but .* keeps T\d/, 'is safe too'],
  ['practice-quorum', 3, /^Right if recovery must also reopen/, 'reopening for writes takes four'],
] as const)('%s, seed %i: names the other reading', (name, seed, headline, detail) => {
  const { judge, solution, otherAnswers } = createProblem(name, seed);
  expect(judge(otherAnswers[0]!).headline).toMatch(headline);
  for (const answer of [solution, ...otherAnswers]) expect(judge(answer).detail).toContain(detail);
});

it.each(SIZES)('marks the answer by copies without a cross at $widthPx px', (size) => {
  const problem = createProblem('practice-vdl', 4);
  const answer = problem.otherAnswers[0]!;
  const scene = draw(problem, size, { answer });
  expect(sceneTexts(scene).join('\n')).toContain('copies');
  expect(sceneTexts(scene).filter((text) => text.startsWith('×'))).toEqual([]);
  expect(findIllegibleTexts(scene)).toEqual([]);
});

it.each(SIZES)('labels both the solution and a wrong answer at $widthPx px', (size) => {
  const problem = createProblem('practice-vdl', 7);
  for (const answer of problem.choices.filter((each) => !isSoundAnswer(problem, each))) {
    const texts = sceneTexts(draw(problem, size, { answer }));
    expect(texts).toEqual(expect.arrayContaining(['VDL: 1528', 'durable', 'after a gap', 'SCL']));
    expect(
      texts.filter((text) => text.startsWith('×')),
      answer,
    ).toHaveLength(1);
  }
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

it.each(PRACTICE_NAMES)('%s does not warn about the engine that it is pinned to', (name) => {
  expect(needsEngineNotice(createProblem(name, 1).run)).toBe(false);
});
