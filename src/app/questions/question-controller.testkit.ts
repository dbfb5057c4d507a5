import { vi } from 'vitest';
import type { QuestionScreenName } from '../../lessons/questions/names.ts';
import type { QuestionCaption } from '../../lessons/questions/question.ts';
import { createPausedTestApp } from '../app.testkit.ts';

/** Nobody waits longer for anything to happen. */
const MAX_PLAYBACK_MS = 60_000;

/** Asks a question as the page does, with a clock moved by hand; `reducedMotion`: where nothing moves; `link`: one that tells of it. */
export async function openTestQuestion(name: QuestionScreenName, reducedMotion = false, link = '') {
  const { app, frames } = await createPausedTestApp({ reducedMotion, hash: link });
  const { player, store, questions, links } = app;
  store.getState().setLanding(true);
  /** Lets time run until the page stands still; how long that takes on the screen. */
  const playUntilPaused = (): number => {
    const startMs = frames.nowMs;
    while (player.state() !== 'paused') {
      if (frames.nowMs - startMs > MAX_PLAYBACK_MS) throw new Error('it plays on and on');
      frames.advance(16);
    }
    return frames.nowMs - startMs;
  };
  if (link) await vi.waitUntil(() => questions.question);
  else await questions.open(name);
  const openingDurationMs = playUntilPaused();
  const caption = (): QuestionCaption => {
    const current = questions.caption();
    if (!current) throw new Error('the question has nothing of its own to say');
    return current;
  };
  /** Does what is proposed, and waits until it has been seen. */
  const runAction = async (): Promise<number> => {
    const { action } = caption();
    if (!action) throw new Error('nothing is proposed');
    await questions.runAction(action);
    return playUntilPaused();
  };
  /** The same page, reloaded now. */
  const reload = () =>
    openTestQuestion(name, reducedMotion, links.currentLink().replace(/.*#/, '#'));
  return {
    player,
    store,
    questions,
    reload,
    frames,
    openingDurationMs,
    caption,
    runAction,
    playUntilPaused,
  };
}
