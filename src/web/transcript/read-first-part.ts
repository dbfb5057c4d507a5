/** Steps through the story's first part with the first screen's own presenter. */
import { createPlayer } from '../../app/player/create-player.ts';
import { SandboxPresenter } from '../../app/sandbox/sandbox-presenter.ts';
import type { SandboxScreen } from '../../app/sandbox/sandbox-screen.ts';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { MAX_SCREENS, STOPPED_CLOCK } from './read-question.ts';

export async function* readFirstPart(): AsyncGenerator<SandboxScreen> {
  const handle = createPlayer(STOPPED_CLOCK, createHomeRun(), { reducedMotion: () => true });
  handle.player.seek(HOME_START_POSITION);
  const presenter = new SandboxPresenter(handle);
  for (let count = 0; count < MAX_SCREENS; count++) {
    await presenter.controls.forward();
    const screen = presenter.screen();
    yield screen;
    if (screen.steps?.asksForWord) return;
  }
  throw new Error(`The first part has no end after ${MAX_SCREENS} screens.`);
}
