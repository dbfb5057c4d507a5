import { vi } from 'vitest';
import type { QuestionCaption } from '../../lessons/kit/question.ts';
import type { LessonName } from '../../lessons/names.ts';
import { createPausedTestApp } from '../app.testkit.ts';

/** The wall-clock timeout for playback to pause. */
const MAX_PLAYBACK_MS = 60_000;
const MAX_WAITING_STEPS = 4;

/**
 * Opens a question on the sandbox of a test app with a fake clock, and plays its opening. If
 * `link` is given, the question is opened from that URL fragment.
 */
export async function openTestQuestion(name: LessonName, reducedMotion = false, link = '') {
  const { app, frames } = await createPausedTestApp({ reducedMotion, hash: link });
  const { player, store, questions, links } = app;
  store.getState().setHidesTools(true);
  /**
   * Advances the fake clock until playback pauses. Returns the elapsed wall-clock time in
   * milliseconds.
   */
  const playUntilPaused = (): number => {
    const startMs = frames.nowMs;
    while (player.state() !== 'paused') {
      if (frames.nowMs - startMs > MAX_PLAYBACK_MS) throw new Error('playback did not pause');
      frames.advance(16);
    }
    return frames.nowMs - startMs;
  };
  if (link) await vi.waitUntil(() => questions.question, 30_000);
  else await questions.open(name);
  const openingDurationMs = playUntilPaused();
  const caption = (): QuestionCaption => {
    const current = questions.caption();
    if (!current) throw new Error('the question has no caption');
    return current;
  };
  /**
   * Runs the caption's suggested action and plays until paused. Returns the elapsed wall-clock time
   * in milliseconds.
   */
  const runAction = async (): Promise<number> => {
    const { action } = caption();
    if (!action) throw new Error('the caption has no action');
    await questions.runAction(action);
    return playUntilPaused();
  };
  /** Like `runAction`, and then takes the steps that only let its result play out. */
  const runToResult = async (): Promise<number> => {
    let ms = await runAction();
    for (
      let k = 0;
      k < MAX_WAITING_STEPS && /^(Next step|Continue)$/.test(caption().action?.label ?? '');
      k++
    )
      ms += await runAction();
    return ms;
  };
  /** Simulates a page reload by opening the current link in a new app. */
  const reload = () =>
    openTestQuestion(name, reducedMotion, links.currentLink().replace(/.*#/, '#'));
  return {
    player,
    store,
    questions,
    replayThread: app.replayThread,
    reload,
    frames,
    openingDurationMs,
    caption,
    runAction,
    runToResult,
    playUntilPaused,
  };
}
