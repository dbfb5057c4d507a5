/**
 * Release 1.1 made these links, one at each screen of its story, with the word “zebra” and always
 * after choosing the second answer. A choice may be reworded, but must keep its meaning and its place.
 */
import { expect, it } from 'vitest';
import {
  CRASH_MOMENTS,
  canChooseMoment,
  replayAt,
} from '../../../lessons/questions/writer/crash-moments.ts';
import { openLesson } from '../../lessons/lesson.testkit.ts';
import { expectSandboxWithOffer } from './links.testkit.ts';
import SCREENS from './links-1.1.json' with { type: 'json' };

const isOutdated = ({ lesson }: { lesson: string }) => lesson === 'write' || lesson === 'row';

it.each(SCREENS.filter(isOutdated))(
  'link %# to a removed or changed lesson keeps its run and word in the sandbox',
  async ({ link, hash, lesson: name }) => {
    const lesson = await openLesson(link);
    expect(lesson.app.playing.word.getState()).toBe('zebra');
    await expectSandboxWithOffer(lesson, hash, name === 'write' ? 'only-log' : name);
  },
);

it.each(SCREENS.filter((each) => !isOutdated(each)))(
  'link %# to $lesson keeps its run, word, question and verdict',
  async (screen) => {
    const { app, finish, caption } = await openLesson(screen.link);
    const { prediction, verdict, moment } = app.questions.guide.step();
    expect(app.store.getState().lesson).toBe(screen.lesson);
    expect(app.player.hash()).toBe(screen.hash);
    expect(moment.word).toBe('zebra');
    expect(prediction?.choices).toEqual(screen.choices);
    expect(verdict?.kind).toBe(screen.verdict);
    if (screen.result) expect(verdict?.text).toContain(screen.result);
    await finish();
    expect(caption().isAnswered).toBe(true);
  },
);

it('offers the moments of the writer’s crash on engine 9, and replays them on it', async () => {
  const { app } = await openLesson(SCREENS.find(({ lesson }) => lesson === 'writer')!.link);
  const moment = app.questions.moment();
  expect(canChooseMoment(moment)).toBe(true);
  for (const crash of CRASH_MOMENTS)
    expect(replayAt(moment.run, crash).run.scenario.config.engine).toBe(9);
});
