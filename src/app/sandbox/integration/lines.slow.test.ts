/** The stepper's captions are true in every frame, also off the story's path. */
import { expect, it } from 'vitest';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { readingMs } from '../../../text/action-line.ts';
import { findRunMismatches } from '../../../web/questions/caption-claims/run-checks.testkit.ts';
import { nextTask } from '../../clock/next-task.ts';
import { driveSandbox, type SandboxDriver } from '../stepping.testkit.ts';

const FRAME_MS = 200;

/** Plays to the next step, and returns the lines on the way. */
async function watch({ presenter, player, frames }: SandboxDriver): Promise<readonly string[]> {
  const shownMs = new Map<string, number>();
  while (presenter.isBusy()) {
    const { caption, moment } = presenter.screen();
    const { id, headline, claim } = caption;
    if (player.state() === 'stepping') {
      expect(id).toMatch(/^line\./);
      expect(findRunMismatches(claim, { ...moment, run: player.run() }), id).toEqual([]);
      shownMs.set(headline, (shownMs.get(headline) ?? 0) + FRAME_MS);
    }
    frames.advance(FRAME_MS, FRAME_MS);
    await nextTask();
  }
  for (const [line, ms] of shownMs) expect(ms, line).toBeGreaterThanOrEqual(readingMs(line));
  return [...shownMs.keys()];
}

/** In a script, a dot is a press, a name is a click on a machine, and `-A1` drops A1's message. */
async function linesOf(script: string): Promise<readonly string[]> {
  const screen = driveSandbox(createHomeRun(), HOME_START_POSITION, false);
  const lines: string[] = [];
  for (const move of script.split(' ')) {
    if (move === '.') await screen.press();
    else if (move === 'read') await screen.presenter.controls.showRead();
    else await (move.startsWith('-') ? screen.drop(move.slice(1)) : screen.click(move));
    lines.push(...(await watch(screen)));
  }
  return lines;
}

it.each([
  ['. A1 B1 C1 . . . . .', 'The writer waits for enough acks.'],
  ['. . -A1 . . . . .', 'What fills the gap in the log?'],
  ['. . -A1 -B1 -C1 . . . .', 'The writer waits for enough acks.'],
  ['. . W W . . .', 'The writer recovers. Where does the log end?'],
  ['. . . . W .', 'The cluster waits for a writer.'],
  ['read . B1 B2 . . . . .', 'R1 needs the page from storage.'],
])('has a true line for each animation of “%s”', async (script, line) => {
  expect(await linesOf(script)).toContain(line);
});
