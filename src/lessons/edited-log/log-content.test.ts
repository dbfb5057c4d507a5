import { describe, expect, it } from 'vitest';
import type { NODES } from '../../analysis/edited-log/edited-log.ts';
import { addRecord, setGroupCount, toggleCopy } from '../../analysis/edited-log/edits.ts';
import { DEFAULT_EXAMPLE, EXAMPLES } from '../../analysis/edited-log/examples.ts';
import { parseTable } from '../../analysis/edited-log/table.ts';
import { createProblemRenderer } from '../../graphics/scene/log/problem-renderer.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { findIllegibleTexts, sceneTexts } from '../../graphics/scene/texts.testkit.ts';
import { createProblem } from '../practice/problems.ts';
import { listPoints, logContent } from './log-content.ts';
import { editedLogModel } from './log-picture.ts';
import { answerChoices, type LogState, plainState } from './log-state.ts';
import { LESSON_STEPS } from './vdl-lesson.ts';

function logOf(table: string) {
  const parsed = parseTable(table);
  if (!parsed.ok) throw new Error(parsed.problem);
  return parsed.value.log;
}

const TWO_GROUPS = logOf(`LSN group A1 A2 B1 B2 C1 C2 end
501 0 x x x x x x
502 1 x x x x x . yes
503 1 x x x x x .
504 0 x x x x . .
505 1 x x x . . .
506 0 x x x x x x yes
507 1 x x x x x x yes`);
/** Every record has four copies, but only two segments have no gap. */
const SCATTERED = logOf('LSN A1 A2 B1 B2 C1 C2\n1 x x x x . .\n2 x x . . x x');

const silence = (...nodes: (typeof NODES)[number][]) => nodes.map((node) => ({ group: 0, node }));
const contentOf = (log = DEFAULT_EXAMPLE.log, changes: Partial<LogState> = {}) =>
  logContent({ ...plainState(log), ...changes });

function draw(content: ReturnType<typeof contentOf>, widthPx = 1_280, hasWriter = true) {
  const render = createProblemRenderer({ widthPx, heightPx: 420, measure: estimateTextWidth });
  const still = { theme: 'light', shownUs: 0, rateUs: 1, reducedMotion: true } as const;
  return render(editedLogModel(content, hasWriter), still).scene;
}

describe('the caption', () => {
  it('names the group and the record that hold the log back', () => {
    const content = contentOf(TWO_GROUPS);
    expect(listPoints(content)).toEqual([
      'PG 0’s PGCL 506',
      'PG 1’s PGCL 503',
      'VCL 504',
      'VDL 502',
    ]);
    expect(content.caption).toEqual({
      headline: 'The log is durable up to 502.',
      detail:
        'Only three segments of PG 1 are complete up to 505, so the VCL is 504, and the last mini-transaction within it ends at 502.',
    });
  });

  it('is matched by the writer’s count, which is that group’s', () => {
    expect(editedLogModel(contentOf(TWO_GROUPS), true).count).toMatchObject({
      group: 1,
      sets: [{ value: 3, isMet: false }],
    });
  });

  it('keeps the old writer’s durable records durable while recovery lacks a write quorum', () => {
    const { zones } = editedLogModel(
      contentOf(undefined, { silent: silence('B1', 'B2', 'C2') }),
      false,
    );
    expect(zones[0]?.nodes[0]?.marks).toEqual([
      ...Array(5).fill('durable'),
      ...Array(4).fill('pending'),
    ]);
  });

  it('gives both readings when they differ', () => {
    const { headline, remark } = contentOf(SCATTERED).caption;
    expect(headline).toBe('The log is durable up to 1.');
    expect(remark).toMatch(/copies.*VCL 2 and VDL 2/);
  });

  it('invents no LSN before the first record', () => {
    const content = contentOf(logOf('LSN A1 A2 B1 B2 C1 C2\n0 x x x . . .'));
    expect(content.caption.headline).toBe('None of these records is durable.');
    expect(JSON.stringify([content.caption, listPoints(content)])).not.toMatch(/-1|null/);
  });

  it.each([
    [silence('A1', 'A2', 'B1', 'B2'), /cannot decide.*Only two segments reply.*takes three/],
    [
      silence('A1', 'B1', 'B2'),
      /up to 505.*No reply has 508.*annulled.*reopening for writes takes four/,
    ],
    [silence(), /up to 509.*nothing is annulled.*copies.*A2, B1, B2, C1,? and C2/],
  ])('says what recovery does without %j', (silent, expected) => {
    const { headline, detail } = contentOf(undefined, { silent }).caption;
    expect(`${headline} ${detail}`).toMatch(expected);
  });

  it('says when merging the replies keeps more', () => {
    const { headline, remark } = contentOf(SCATTERED, { silent: silence('A1', 'A2') }).caption;
    expect(headline).toBe('Recovery keeps the log up to 2.');
    expect(remark).toMatch(/highest SCL alone, the VDL would be 1\./);
    expect(remark).toMatch(/safe only if the old writer counted SCLs/);
  });
});

describe('hidden answers', () => {
  const kindsOf = (log = DEFAULT_EXAMPLE.log, changes: Partial<LogState> = {}) =>
    answerChoices(log).map(
      (answer) => contentOf(log, { asked: 'VDL', answer, ...changes }).verdict?.kind,
    );

  it.each([null, silence('A1', 'B1')])('reveal no point, with %j silent', (silent) => {
    const content = contentOf(undefined, { asked: 'VDL', silent });
    expect(listPoints(content)).toEqual([]);
    expect(sceneTexts(draw(content)).join(' ')).not.toMatch(
      /SCL|VCL|VDL|durable|annulled|complete/,
    );
  });

  it('accept the answer by copies, and no other', () => {
    expect(kindsOf(SCATTERED)).toEqual(['wrong', 'right', 'sound']);
  });

  it('accept any recovery that can lose no commit', () => {
    // Four segments have 1, and at most three can have 2.
    const log = logOf('LSN A1 A2 B1 B2 C1 C2\n1 x x x x x x\n2 x . . . x x\n3 . . . . x x');
    expect(kindsOf(log, { silent: silence('C1', 'C2') })).toEqual([
      'wrong',
      'sound',
      'right',
      'wrong',
    ]);
  });

  it('give practice’s own feedback on a practice problem’s log', () => {
    for (const seed of [1, 2, 3, 4, 5, 6]) {
      const problem = createProblem('practice-vdl', seed, 'vdl');
      const { log } = problem.editable!;
      for (const answer of problem.choices) {
        const { caption, verdict } = contentOf(log, { asked: 'VDL', answer });
        expect(verdict?.kind === 'right').toBe(answer === problem.solution);
        expect(caption.headline).toBe(problem.judge(answer).headline);
      }
    }
  });
});

it('changes each step’s point by its suggested edit', () => {
  const headlines = LESSON_STEPS.map(({ log, suggestion: { lsn, node } }, k) => {
    const [before, after] = [log, toggleCopy(log, lsn, node)].map((each) =>
      contentOf(each, { step: k + 1 }),
    );
    expect(after?.caption.remark).toBeUndefined();
    return [before?.answers.byScls.vdl, after?.caption.headline];
  });
  expect(headlines).toEqual([
    [506, 'B1 lacks 503, so its SCL is 502.'],
    [506, 'The VCL is 504.'],
    [503, 'The log is durable up to 506.'],
    [503, 'The log is durable up to 506.'],
  ]);
});

it('draws every example legibly, before and after a crash', () => {
  let longest = setGroupCount(TWO_GROUPS, 3);
  for (let k = 0; k < 40; k++) longest = addRecord(longest);
  expect(longest.records).toHaveLength(32);
  for (const silent of [null, silence('A1', 'B2')]) {
    expect(findIllegibleTexts(draw(contentOf(longest, { silent }), 1_040, false))).toEqual([]);
    for (const { log } of EXAMPLES) {
      expect(findIllegibleTexts(draw(contentOf(log, { silent })))).toEqual([]);
      expect(findIllegibleTexts(draw(contentOf(log, { silent }), 390, false))).toEqual([]);
    }
  }
});
