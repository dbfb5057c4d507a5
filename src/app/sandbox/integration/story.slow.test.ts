/** The story's first part, as the main button tells it. */
import { expect, it } from 'vitest';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { nextTask } from '../../clock/next-task.ts';
import { checkedPress, driveSandbox, reopen } from '../stepping.testkit.ts';

const openHome = (reducedMotion = true) =>
  driveSandbox(createHomeRun(), HOME_START_POSITION, reducedMotion);

it('writes the word, crashes the writer and reads the word back', async () => {
  const screen = openHome();
  expect(screen.seen().subject).toBeUndefined();
  await screen.press();
  expect(screen.seen().sql).toMatch(/^UPDATE .*'hello'/);
  const lines: string[] = [];
  for (let k = 0; k < 12; k++) {
    if (k > 0) await checkedPress(screen);
    const { id, headline, detail, subject, steps } = screen.seen();
    expect(headline.length).toBeLessThanOrEqual(60);
    expect(detail.length).toBeLessThanOrEqual(100);
    expect([steps?.items.findIndex(({ isCurrent }) => isCurrent), steps?.items.length]).toEqual([
      k,
      12,
    ]);
    lines.push(`${id} | ${subject?.parts[0]} | ${subject?.label}`);
  }
  expect(screen.seen().steps?.asksForWord).toBe(true);
  expect(lines).toMatchInlineSnapshot(`
    [
      "step.in-memory | page:W | changed page, in memory",
      "step.sent | messages:redo | redo records, not pages",
      "step.stored | record:A1 | first copy on disk",
      "step.quorum | count | write quorum",
      "step.committed | pages | pages on disk: still old",
      "failover.writer-down | machine:W | failed writer",
      "failover.target-restart | machine:R1 | next writer, same cache",
      "failover.log-end | count | replies from storage",
      "failover.reopened | machine:R1 | promoted replica",
      "read.reconstructed | inside:built page | old page + redo = current page",
      "result.survived | client | your result",
      "coalescing.merged-and-discarded | page:A2 | page on disk: updated",
    ]
  `);
});

it('says what the simulated failover’s time leaves out', async () => {
  const screen = openHome();
  await screen.press(9);
  expect(screen.seen().detail).toMatch(/simulation took 17\.8 s\. DNS adds about 10 s/);
});

it('crashes the writer by a click too, and reads without the crash after a step back', async () => {
  const [pressed, clicked] = [openHome(), openHome()];
  await pressed.press(6);
  await clicked.press(5);
  await clicked.click('W');
  expect(clicked.seen()).toEqual(pressed.seen());
  await pressed.director.move(-1);
  await pressed.presenter.controls.readBack();
  await pressed.press(4);
  expect(pressed.seen().id).toBe('result.kept');
});

it('announces each minor step, at which a link still opens', async () => {
  const screen = openHome();
  const ids: string[] = [];
  screen.stepper.subscribe(
    () => screen.stepper.isPlayingThrough() && ids.push(reopen(screen).seen().id),
  );
  await screen.press(12);
  expect(ids).toMatchInlineSnapshot(`
    [
      "failover.promoted",
      "read.request",
      "read.old-version",
      "read.returned",
      "coalescing.not-started",
    ]
  `);
});

it.each(['waits', 'presses again'])(
  'reaches the same steps if the reader %s during animations',
  async (reader) => {
    const [screen, still] = [openHome(false), openHome()];
    for (let k = 0; k < 12; k++) {
      await Promise.all([screen.press(), still.press()]);
      while (screen.player.state() === 'stepping') {
        expect(screen.seen().id).toMatch(/^line\./);
        if (reader === 'waits') screen.frames.advance(160);
        else await screen.press();
        await nextTask();
      }
      expect(screen.seen()).toEqual(still.seen());
    }
  },
);
