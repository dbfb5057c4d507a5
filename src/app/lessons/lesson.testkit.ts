import { createPausedTestApp } from '../app.testkit.ts';
import { nextTask } from '../clock/next-task.ts';
import type { Verdict } from '../questions/guide/verdict.ts';

const FRAME_MS = 16;
const MAX_FRAMES = 10_000;
const MAX_STEPS = 40;

/** Opens a link in a test app, and operates its lesson as a remote does. */
export async function openLesson(link: string, reducedMotion = true) {
  const { app, frames } = await createPausedTestApp({ reducedMotion });
  const { player, questions, lessons, links } = app;
  /** The verdicts that the reader has seen, oldest first. */
  const verdicts: Verdict[] = [];
  const isMoving = () =>
    questions.guide.step().isHeld || app.playing.stepper.isSeeking() || player.state() !== 'paused';
  const press = async (command: () => unknown): Promise<void> => {
    const done = command();
    await nextTask();
    for (let frame = 0; isMoving(); frame++) {
      if (frame > MAX_FRAMES) throw new Error('playback does not pause');
      await Promise.resolve();
      frames.advance(FRAME_MS);
    }
    await done;
    const { verdict } = questions.guide.step();
    if (verdict) verdicts.push(verdict);
  };
  const move = (direction: 1 | -1) => press(() => app.director.move(direction));
  /** Steps to the lesson's end. Answers its question with `choice`, if one is given. */
  const finish = async (choice = -1): Promise<void> => {
    for (let step = 0; lessons.progress() !== 'finished'; step++) {
      if (step > MAX_STEPS) throw new Error('the lesson does not end');
      await press(() => lessons.choose(choice) || app.director.move(1, 'inner'));
    }
  };
  const caption = () => {
    const shown = questions.guide.step().caption;
    if (!shown) throw new Error('the lesson has no caption');
    return shown;
  };
  links.open(link.slice(link.indexOf('#')));
  await links.settled();
  // The first screen plays without an end.
  if (!questions.question && player.isPlaying()) player.pause();
  await press(() => {});
  return { app, frames, press, move, finish, caption, verdicts };
}
