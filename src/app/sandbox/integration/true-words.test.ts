/** The stepper's words stay true when the reader leaves the suggested steps. */
import { expect, it } from 'vitest';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { QUORUM_OPTIONS, withQuorum } from '../quorum/quorum-rules.ts';
import { driveSandbox, type SandboxDriver } from '../stepping.testkit.ts';

const openHome = (run = createHomeRun()) => driveSandbox(run, HOME_START_POSITION);

/** Presses the main button until a caption's ID matches or the steps end. Returns the IDs. */
async function pressTo(screen: SandboxDriver, id = /^$/): Promise<string[]> {
  const ids: string[] = [];
  do {
    await screen.press();
    expect(ids.push(screen.seen().id), ids.join()).toBeLessThan(20);
  } while (!id.test(screen.seen().id) && screen.seen().steps?.action !== 'resume');
  return ids;
}

it('changes a row when the same word is written again without a writer', async () => {
  const screen = openHome();
  await screen.press(5);
  screen.stepper.stop();
  await screen.click('W');
  expect((await pressTo(screen, /committed|unchanged/)).at(-1)).toBe('step.committed');
});

it('reads from a restarted writer as soon as it is open', async () => {
  const screen = openHome();
  await screen.press(5);
  await screen.click('W', 'W');
  await pressTo(screen, /reopened/);
  expect(await pressTo(screen, /^result/)).not.toContain('read.no-writer');
});

it('does not follow a lost word into a page', async () => {
  const screen = openHome(withQuorum(createHomeRun(), QUORUM_OPTIONS[1]![1]));
  await screen.press();
  await screen.click('A1', 'B1', 'C1');
  await pressTo(screen, /committed/);
  await screen.presenter.controls.readBack();
  await pressTo(screen, /^result/);
  await screen.click('A1', 'A2', 'B1', 'B2', 'C1', 'C2', 'W');
  expect((await pressTo(screen)).at(-1)).toBe('coalescing.annulled');
});

it('says that a node which is behind refuses a replica’s read', async () => {
  const screen = openHome();
  await screen.press();
  await screen.presenter.controls.act({ op: 'partition', from: ['W'], to: ['B1', 'B2'], on: true });
  await pressTo(screen, /committed/);
  await screen.presenter.controls.readBack();
  expect(await pressTo(screen, /returned/)).toContain('read.node-behind');
  expect(screen.seen().detail).toContain('refuses');
});
