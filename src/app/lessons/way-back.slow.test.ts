import { expect, it } from 'vitest';
import { QUESTION_NAMES } from '../../lessons/names.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { UNDO_OWN_ACTS } from '../questions/guide/guide-step.ts';
import { openLesson } from './lesson.testkit.ts';

const MAX_PRESSES = 30;
const kill = (target: string): Act => ({ op: 'crash', target });

/** The number of presses before the kills, and the kills. */
const CASES: readonly (readonly [number, readonly Act[]])[] = [
  [0, [{ op: 'crash-zone', az: 'B' }]],
  [1, [kill('W')]],
  [1, [kill('R1')]],
  [2, ['A1', 'B1', 'A2'].map(kill)],
  [3, ['R1', 'W'].map(kill)],
];

// The part on failover leaves a run with other faults to the sandbox.
it.each(QUESTION_NAMES.filter((name) => name !== 'failover'))(
  'after any kill, the main button leads to the answer of %s',
  async (name) => {
    const { app, press } = await openLesson(`#q=${name}`);
    const { questions, lessons } = app;
    for (const [presses, acts] of CASES) {
      await questions.open(name, true);
      for (let k = 0; k < presses; k++) await press(lessons.next);
      for (const act of acts) await press(() => questions.guide.act(act));
      const path = [JSON.stringify(acts)];
      while (lessons.progress() !== 'finished' && path.length < MAX_PRESSES) {
        path.push(`${lessons.bar()?.mainLabel}`);
        await press(lessons.next);
      }
      expect.soft(questions.guide.step().caption?.isAnswered, path.join(' → ')).toBe(true);
      expect.soft(questions.caption()?.id, path.join(' → ')).not.toMatch(/down|starting/);
    }
  },
);

it('undoes only the acts that the question did not suggest', async () => {
  const { app, press, caption } = await openLesson('#q=failures');
  const { guide } = app.questions;
  await press(() => guide.act({ op: 'crash-zone', az: 'C' }));
  const before = [caption().id, app.player.run()];
  await press(() => guide.act(kill('R1')));
  await press(() => guide.act(kill('W')));
  await press(() => guide.next(UNDO_OWN_ACTS));
  expect([caption().id, app.player.run()]).toEqual(before);
});
