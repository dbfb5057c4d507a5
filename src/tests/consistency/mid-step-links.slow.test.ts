import { expect, it } from 'vitest';
import { nextTask } from '../../app/clock/next-task.ts';
import { openLesson } from '../../app/lessons/lesson.testkit.ts';
import { STORY } from '../../lessons/story/order.ts';
import { shownStep } from '../../web/questions/steps/shown-step.ts';

/** Each link into the part on failover simulates its burst again. */
const framesPerLink = (part: string): number => (part === 'failover' ? 200 : 25);
const MAX_PRESSES = 3;

/** Returns the captions that a link shows, until the main button has led to `target`. */
async function captionsOnTheWay(link: string, target: string): Promise<readonly string[]> {
  const { app, press } = await openLesson(link);
  const ids = [shownStep(app.questions).id];
  while (ids.at(-1) !== target && ids.length <= MAX_PRESSES) {
    await press(app.lessons.next);
    ids.push(shownStep(app.questions).id);
  }
  return ids;
}

it.each(STORY.map(({ name }) => name).slice(1))(
  'in %s, a link or a reload during an animation skips no step',
  async (part) => {
    const { app, frames, press } = await openLesson(`#q=${part}`, false);
    expect.hasAssertions();
    while (app.lessons.progress() !== 'finished') {
      const links: string[] = [];
      const pressed = app.lessons.next();
      await nextTask();
      for (let frame = 0; app.questions.guide.step().isHeld; frame++) {
        if (frame % framesPerLink(part) === 2) links.push(app.links.currentLink());
        frames.advance(16);
        await Promise.resolve();
      }
      await press(() => pressed);
      const { id } = shownStep(app.questions);
      for (const link of links) {
        const ids = await captionsOnTheWay(link, id);
        expect.soft(ids, ids.join()).toContain(id);
      }
    }
  },
);
