import { describe, expect, it } from 'vitest';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { createSixCopiesRun } from '../../../scenario/six-copies-run.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import { getSegment } from '../../../sim/aurora/view/view-actors.ts';
import { spellCount } from '../../../text/format.ts';
import { driveSandbox } from '../stepping.testkit.ts';

describe.each([
  ['with spare nodes', createHomeRun],
  ['without spare nodes', createSixCopiesRun],
])('a stepped write %s', (_, createRun) => {
  it.each([
    ['A1 B1 C1', []],
    ['A1 B1 C1', ['W']],
    ['A1 A2 B1 C1', ['C2']],
  ])('offers no restart once %s are destroyed, with %j down', async (destroyed, killed) => {
    const { presenter, press, click, seen } = driveSandbox(createRun());
    await press();
    for (const target of destroyed.split(' ')) await presenter.controls.act({ op: 'lose', target });
    await click(...killed);
    for (let left = 8; left > 0 && seen().steps?.action === 'step'; left--) await press();
    const { steps, detail } = seen();
    expect(['remedy', 'resume']).toContain(steps?.action);
    expect(steps?.label).not.toMatch(/Restart|backup/);
    expect(detail).toContain('destroyed');
  });
});

const SIZES = {
  '10 GB': () => driveSandbox(createHomeRun(), HOME_START_POSITION),
  '1 TB': () => driveSandbox(createTerabyteRun(), TERABYTE_START_POSITION),
};

it.each([
  ...[1, 2, 3, 4, 5, 6, 7, 8, 9, 10].map((presses) => ['10 GB', presses] as const),
  ...[3, 4, 5, 6].map((presses) => ['1 TB', presses] as const),
])('at %s, step %i counts the disks that are left as each is destroyed', async (size, presses) => {
  const { presenter, player, press, seen, write } = SIZES[size]();
  await press(presses);
  const { id: group, lastLsn } = write().groups[0]!;
  const { segments } = player.view().groups[group]!;
  for (const [k, { host }] of segments.entries()) {
    await presenter.controls.act({ op: 'lose', target: host });
    const disks = player.inspect((world) =>
      segments.filter(({ id }) => getSegment(world, id).context.scl >= lastLsn),
    ).length;
    const text = `${seen().headline} ${seen().detail}`;
    const count = /on (?:only )?(\w+ disks?)/.exec(text)?.[1];
    if (count || (presses === 5 && disks > 0))
      expect(count, text).toBe(spellCount(disks, 'disk').replace('no disks', 'no disk'));
    expect(text).not.toMatch(k < 3 ? /keeps its data/ : /keeps its data|stays|still have/);
    expect(text.includes('lost') && disks > 0, text).toBe(false);
  }
  const { headline, steps, prompt } = seen();
  expect(headline).toMatch(
    presses < 4 ? /stuck|stall|can still commit/ : /(lost|destroyed) with its disks/,
  );
  if (presses < 4) return;
  // Only a write that its client knows to be committed is called lost.
  const end = presses > 4 ? 'Lost' : 'Destroyed';
  expect([steps?.label, steps?.items.at(-1)?.label, prompt]).toEqual(['Resume', end, undefined]);
  await presenter.controls.undo();
  expect(seen().headline).not.toContain('with its disks');
});

it('expects no ack from a destroyed node that restarts', async () => {
  const { presenter, press, seen } = SIZES['10 GB']();
  await press();
  for (const op of ['lose', 'restore'] as const) await presenter.controls.act({ op, target: 'A1' });
  expect(seen().detail).toContain('five are possible');
});
