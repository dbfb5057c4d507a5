/** The words for situations in which a caption once contradicted the run. `sequences` searches for more. */
import { describe, expect, it } from 'vitest';
import { createTestApp } from '../../app/app.testkit.ts';
import { openScenario } from '../../app/browser/open-scenario.ts';
import { FrameReader, NO_CHOICES } from '../../app/cluster/frame-reader.ts';
import { SandboxPresenter } from '../../app/sandbox/sandbox-presenter.ts';
import { driveSandbox, withoutCrash } from '../../app/sandbox/stepping.testkit.ts';
import { DEMONSTRATIONS } from '../../scenario/demonstrations/demonstrations.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { lastWrittenGroupId } from '../../status/components/groups.ts';
import { findInstanceView } from '../../status/components/nodes.ts';

/** Opens the first screen. A dot presses the main button, and any other word clicks a machine or zone. */
async function afterClicks(script: string) {
  const screen = withoutCrash(driveSandbox());
  for (const word of script.split(' ')) await (word === '.' ? screen.press() : screen.click(word));
  return screen;
}

const RECOVERY_QUORUMS =
  'Finding every commit takes three nodes, and reopening for writes takes four.';

describe('the stepper', () => {
  it.each([
    ['. R1', 'R1 is down: this write continues.'],
    ['. A1 B1 C1 R1', 'R1 is down: this write will stall.'],
    ['. . . . . .', 'so it asks one storage node, B1.'],
    ['B1 . . . . . .', 'and has not noticed that B1 is down.'],
    ['. . . W', 'This write is on one disk so far. Records in flight can still arrive.'],
    [
      'A1 B1 C1 . . . . W',
      'This write is on three disks. A new writer will need more storage nodes.',
    ],
    ['. W A1 B1', `${RECOVERY_QUORUMS} Recovery will have four.`],
    ['. W A1 B1 C1 . . . .', `reopen for writes. ${RECOVERY_QUORUMS} A1, B1, and C1 are down.`],
    ['. W A1 A2 B1 C1 . . .', `find every commit. ${RECOVERY_QUORUMS} Four nodes are down.`],
    ['. W . . . R1 . . .', 'Recovery finds where the log ends.'],
  ])('after “%s”, says “%s”', async (script, text) => {
    const { headline, detail } = (await afterClicks(script)).seen();
    expect(`${headline} ${detail}`).toContain(text);
  });

  it('offers to restart the zone in which the new writer was being created', async () => {
    const screen = await afterClicks('. R1 W . A');
    expect(findInstanceView(screen.player.view(), 'W2')?.state).toBe('down');
    expect(screen.seen()).toMatchObject({ id: 'failover.stuck', claim: { hasWriter: false } });
    expect(screen.seen().steps?.label).toBe('Restart AZ A');
    await screen.press(4);
    expect(screen.outcome()).toBe('discarded');
    expect(screen.player.position().timeUs).toBeLessThan(seconds(21));
  });

  it('keeps the epoch of a new writer that is killed while it claims the volume', async () => {
    const screen = await afterClicks('. W . .');
    expect(findInstanceView(screen.player.view(), 'R1')?.recovery?.epoch).toBe(2);
    await screen.click('R1');
    expect(findInstanceView(screen.player.view(), 'R1')?.epoch).toBe(2);
  });
});

it('counts the acks of the pinned group in the picture', async () => {
  const { player, store } = (await createTestApp({ hidesTools: false })).app;
  openScenario(player, store, 'two-groups');
  const reader = new FrameReader(player);
  const playback = { isPlaying: false, rateUs: 1_000, nowMs: 0 };
  let otherGroupCount = 0;
  for (let step = 0; step < 60; step++) {
    player.seek(endOfInstant(1_000 + 50 * step));
    for (const { id, meter } of player.view().groups) {
      const { count } = reader.read({ ...NO_CHOICES, focusGroup: id }, playback).model;
      if (!meter?.acked || meter.durable) continue;
      expect(count?.sets[0]?.value).toBe(meter.acked);
      if (id !== lastWrittenGroupId(player.view())) otherGroupCount++;
    }
  }
  expect(otherGroupCount).toBeGreaterThan(0);
});

describe.each(['the link', 'Ctrl+Z'])('Undo on the first screen, by %s', (method) => {
  it('returns to the moment of the kill, and plays on', async () => {
    const { player, playing, commands } = (await createTestApp({ hidesTools: true })).app;
    const killedAt = player.position();
    player.executeAct({ op: 'crash', target: 'W' });
    player.seek(endOfInstant(seconds(7.1)));
    await player.settled();
    player.play();
    const shownTimes = new Set<number>();
    player.subscribe(() => shownTimes.add(player.position().timeUs));
    if (method === 'Ctrl+Z') await commands.find(({ id }) => id === 'undo')!.run();
    else await new SandboxPresenter(playing).controls.undo();
    await player.settled();
    expect([...shownTimes]).toEqual([killedAt.timeUs]);
    expect(player.run().interventions).toEqual([]);
    expect(player.isPlaying()).toBe(true);
  });
});

describe('a demonstration that is opened during playback', () => {
  async function open(id: string) {
    const { app } = await createTestApp({ hidesTools: true });
    app.player.play();
    openScenario(app.player, app.store, id);
    await app.player.settled();
    return app;
  }

  it.each(DEMONSTRATIONS.filter(({ opensAtResult }) => opensAtResult))(
    'stays at the moment that it describes: $scenario.id',
    async ({ scenario, at }) => {
      const { player } = await open(scenario.id);
      expect(player.state()).toBe('paused');
      expect(player.position().timeUs).toBe(at.timeUs);
    },
  );

  it('explains its VCL and VDL on the first screen', async () => {
    const { playing } = await open('complete-not-durable');
    expect(new SandboxPresenter(playing).screen().caption).toMatchObject({
      headline: 'LSN 1008 in group 1 has only three acks, so the VCL stays at 1007.',
      detail: 'The VDL is 1000, where the last whole mini-transaction ends.',
    });
  });

  it('plays on if its point is still to come', async () => {
    expect((await open('lost-packet')).player.isPlaying()).toBe(true);
  });
});
