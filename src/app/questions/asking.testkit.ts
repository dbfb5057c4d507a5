import { vi } from 'vitest';
import type { QuestionScreenName } from '../../lessons/questions/names.ts';
import type { QuestionCaption } from '../../lessons/questions/question.ts';
import { testApp } from '../app.testkit.ts';

/** Nobody waits longer for anything to happen. */
const MAX_PLAYBACK_MS = 60_000;

/** Asks a question as the page does, with a clock moved by hand; `reduced`: where nothing moves; `link`: one that tells of it. */
export async function openTestQuestion(name: QuestionScreenName, reduced = false, link = '') {
  const { app, frames } = await testApp({ reduced, hash: link });
  const { player, store, questions, links } = app;
  store.getState().setLanding(true);
  /** Lets time run until the page stands still; how long that takes on the screen. */
  const rest = (): number => {
    const beganMs = frames.nowMs;
    while (player.state() !== 'paused') {
      if (frames.nowMs - beganMs > MAX_PLAYBACK_MS) throw new Error('it plays on and on');
      frames.pass(16);
    }
    return frames.nowMs - beganMs;
  };
  if (link) await vi.waitUntil(() => questions.question);
  else await questions.open(name);
  const openedMs = rest();
  const caption = (): QuestionCaption => {
    const current = questions.caption();
    if (!current) throw new Error('the question has nothing of its own to say');
    return current;
  };
  /** Does what is proposed, and waits until it has been seen. */
  const press = async (): Promise<number> => {
    const { action } = caption();
    if (!action) throw new Error('nothing is proposed');
    await questions.press(action);
    return rest();
  };
  /** The same page, reloaded now. */
  const reloaded = () => openTestQuestion(name, reduced, links.linkHere().replace(/.*#/, '#'));
  return { player, store, questions, reloaded, frames, openedMs, caption, press, rest };
}
