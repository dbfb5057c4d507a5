import { expect } from 'vitest';
import { finalFate } from '../../analysis/requests/write/write-outcome.ts';
import { describeFate } from '../../analysis/wording/fate.ts';
import type { WriteFate } from '../../analysis/writes/write-fate.ts';
import { writeOf } from '../../lessons/captions/stepper/step-moment.ts';
import { clickActionFor } from '../../scenario/acts/click-action.ts';
import { createTimeline } from '../../scenario/open.ts';
import { interventionsUpTo, type Run } from '../../scenario/run.ts';
import { createSixCopiesRun, SIX_COPIES_START_POSITION } from '../../scenario/six-copies-run.ts';
import { FIRST_CONSOLE_SESSION } from '../../sim/database/statements/connections.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { dropActFor } from '../../status/components/droppable.ts';
import { currentWriter } from '../../status/components/nodes.ts';
import { findRunMismatches } from '../../web/questions/caption-claims/run-checks.testkit.ts';
import { createPlayer, type PlayerHandle } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import { loadDetails } from './details/load-details.ts';
import { SandboxPresenter } from './sandbox-presenter.ts';
import type { SandboxScreen } from './sandbox-screen.ts';

await loadDetails();

function nameFate(fate: WriteFate | null) {
  if (!fate) return null;
  return fate.storage === 'recovered' && fate.client !== 'committed'
    ? 'survived'
    : describeFate(fate).label;
}

export function idleSixCopiesRun(settings: Partial<Run['scenario']['config']> = {}): Run {
  const { scenario, ...run } = createSixCopiesRun();
  const workload = { ...scenario.config.workload, on: false };
  return {
    ...run,
    scenario: { ...scenario, config: { ...scenario.config, workload, ...settings } },
  };
}

/** Opens the first screen without a browser. */
export function driveSandbox(
  run: Run = createSixCopiesRun(),
  at = SIX_COPIES_START_POSITION,
  reducedMotion = true,
) {
  const frames = new FakeFrames();
  const handle = createPlayer(frames, run, {
    reducedMotion: () => reducedMotion,
  });
  const { player, stepper } = handle;
  player.seek(at);
  const presenter = new SandboxPresenter(handle);
  let checked: SandboxScreen | null = null;
  const write = () => {
    const moment = stepper.moment();
    const followed = moment && writeOf(moment);
    if (!followed) throw new Error('not stepping through a write');
    return followed;
  };
  return {
    ...handle,
    frames,
    presenter,
    write,
    outcome: () => (stepper.moment()?.isStuck ? 'stuck' : nameFate(finalFate(write()))),
    /** What the user can read on the screen, and the engine's state behind it. The caption must be true. */
    seen() {
      const screen = presenter.screen();
      const { caption, steps, model, moment } = screen;
      if (screen !== checked && player.state() !== 'stepping')
        expect
          .soft(findRunMismatches(caption.claim, { ...moment, run: player.run() }), caption.id)
          .toEqual([]);
      if (steps && player.state() !== 'stepping') {
        expect.soft(caption.subject?.parts.length, caption.id).toBeGreaterThan(0);
        expect
          .soft(`${caption.headline} ${caption.detail}`)
          .toContain(caption.subject?.phrase ?? '');
      }
      checked = screen;
      const tally = model.count?.sets.map(({ value }) => value);
      return { ...caption, steps, tally, at: player.position(), hash: player.hash() };
    },
    async press(times = 1) {
      for (let k = 0; k < times; k++) await presenter.controls.forward();
    },
    /** Drops the redo on its way to each node, or else its ack, if either is in the picture. */
    async drop(...hosts: readonly string[]) {
      for (const host of hosts) {
        const acts = presenter.screen().model.flights.map(dropActFor);
        const act = acts.find((each) => each?.target === host);
        if (act) await presenter.controls.act(act);
      }
    },
    async click(...ids: readonly string[]) {
      for (const id of ids) {
        const { act } = clickActionFor(player.view(), id);
        if (act) await presenter.controls.act(act);
      }
    },
  };
}

export type SandboxDriver = ReturnType<typeof driveSandbox>;

/** Returns the screen of a reader who chooses “Read without a crash” at the commit. */
export const withoutCrash = (screen: SandboxDriver): SandboxDriver => ({
  ...screen,
  async press(times = 1) {
    const { presenter } = screen;
    for (let k = 0; k < times; k++)
      await (presenter.screen().steps?.action === 'crash'
        ? presenter.controls.readBack()
        : presenter.controls.forward());
  },
});

/** Presses the main button. It must show something new, and Previous step must return exactly. */
export async function checkedPress(screen: SandboxDriver): Promise<void> {
  const before = screen.seen();
  await screen.press();
  const after = screen.seen();
  expect(after.headline + after.detail).not.toBe(before.headline + before.detail);
  expect(after.headline + after.detail).not.toMatch(/\b(undefined|null|NaN|zero)\b/);
  await screen.director.move(-1);
  expect(screen.seen()).toEqual(before);
  await screen.press();
  expect(screen.seen()).toEqual(after);
}

/** Opens what a link to the screen contains: the run, the position and the selection. */
export function reopen({ player, stepSelection }: PlayerHandle): SandboxDriver {
  const copy = driveSandbox(structuredClone(player.run()), player.position());
  copy.stepSelection.setState(stepSelection.getState());
  return copy;
}

/**
 * Reads the followed UPDATE's row with a SELECT in a separate simulation, after restarting all
 * storage nodes. Returns whether the row has the new value.
 */
export function rowHasNewValue({ player, write }: SandboxDriver): boolean {
  const [, item, id] = /item = '(.*)' WHERE id = (\d+)/.exec(write().text) ?? [];
  const [run, at, view] = [player.run(), player.position(), player.view()];
  const session = FIRST_CONSOLE_SESSION + 1;
  const select = {
    kind: 'select',
    table: { database: 'shop', table: 'orders' },
    columns: 'all',
    where: [{ column: 'id', is: '=', value: Number(id) }],
    limit: null,
  } as const;
  const acts = [
    // The workload's later writes must not change the row.
    { op: 'partition', from: ['app1'], to: view.instances.map((each) => each.id), on: true },
    ...view.hosts.map((host) => ({ op: 'restore', target: host.id }) as const),
    { op: 'sql', session, endpoint: currentWriter(view)?.id ?? '', statements: [select], text: '' },
  ] as const;
  const interventions = [...interventionsUpTo(run, at), ...acts.map((act) => ({ at, act }))];
  const timeline = createTimeline({ ...run, interventions }, () => false);
  timeline.seek(endOfInstant(at.timeUs));
  for (let left = 20_000; left > 0; left--) {
    const envelope = timeline.stepForward()?.envelope;
    if (envelope?.type !== 'REPLY' || envelope.message.session !== session) continue;
    const { result, problem } = envelope.message;
    if (result?.kind !== 'rows' || result.rows.length !== 1)
      throw new Error(`the SELECT found no row: ${problem}`);
    return JSON.stringify(result.rows).includes(`"${item}"`);
  }
  throw new Error('the SELECT got no reply');
}
