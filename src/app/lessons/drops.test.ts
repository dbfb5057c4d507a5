import { expect, it } from 'vitest';
import { latestDropCaption } from '../../lessons/captions/stepper/latest-drop.ts';
import { isDropAct } from '../../sim/aurora/intervention.ts';
import { dropActFor } from '../../status/components/droppable.ts';
import { openLesson } from './lesson.testkit.ts';

type Reader = Awaited<ReturnType<typeof openLesson>>;

const droppable = ({ app }: Reader) =>
  app.player.view().flights.flatMap((flight) => dropActFor(flight) ?? []);
const dropsOf = ({ app }: Reader) =>
  app.player.run().interventions.filter(({ act }) => isDropAct(act));

async function dropRedo(reader: Reader, count: number): Promise<void> {
  const acts = droppable(reader).filter(({ op }) => op === 'drop-redo');
  expect(acts.length).toBeGreaterThanOrEqual(count);
  for (const act of acts.slice(0, count))
    await reader.press(() => reader.app.questions.guide.act(act));
}

it('reports a drop before the prediction at once, and takes it back with Previous step', async () => {
  const reader = await openLesson('#ch=s04');
  const before = reader.caption();
  await dropRedo(reader, 1);
  expect(reader.caption().detail).toContain(
    latestDropCaption(reader.app.player.run().interventions, reader.app.player.view())?.headline,
  );
  await reader.move(-1);
  expect([dropsOf(reader), reader.caption()]).toEqual([[], before]);
});

it('answers a chapter’s prediction after every message in flight is dropped', async () => {
  const reader = await openLesson('#ch=s08');
  const { lessons, questions } = reader.app;
  for (const act of droppable(reader)) await reader.press(() => questions.guide.act(act));
  await reader.move(1);
  await reader.press(() => lessons.choose(1));
  expect(reader.caption().isAnswered).toBe(true);
  expect(questions.guide.step().verdict).toMatchObject({
    kind: 'right',
    text: expect.stringContaining('your own dropped messages'),
  });
});

it.each([1, 2])('finishes the question after %d drops, and steps back over them', async (count) => {
  const reader = await openLesson('#q=writer');
  const { lessons, questions } = reader.app;
  for (let k = 0; k < 8 && droppable(reader).length === 0; k++)
    await reader.press(() => lessons.next());
  await dropRedo(reader, count);
  expect(dropsOf(reader)).toHaveLength(count);
  await reader.finish();
  expect(reader.caption().isAnswered).toBe(true);
  expect(questions.guide.step().verdict?.kind).not.toBe('wrong');
  for (let k = 0; k < 30 && dropsOf(reader).length > 0; k++) await reader.move(-1);
  expect(dropsOf(reader)).toEqual([]);
});
