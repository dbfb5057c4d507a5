import { expect, test } from 'vitest';
import { writeWordAct } from '../../../lessons/captions/stepper/word-acts.ts';
import { wordOfAct } from '../../../scenario/acts/written-words.ts';
import { createTerabyteRun, TERABYTE_START_POSITION } from '../../../scenario/terabyte-run.ts';
import { seconds } from '../../../sim/engine/time.ts';
import type { CaptionLink } from '../sandbox-screen.ts';
import { driveSandbox } from '../stepping.testkit.ts';

const openVolume = () => driveSandbox(createTerabyteRun(), TERABYTE_START_POSITION);

test('a dropped message still counts after a node outside the write’s group is killed', async () => {
  const { press, drop, click, seen, write, player } = openVolume();
  await press(2);
  const nodes = player.view().groups[write().groups[0]!.id]!.segments.map(({ host }) => host);
  await drop(nodes[3]!);
  expect(seen().detail).toContain('can get five');
  await click(player.view().hosts.find(({ id }) => !nodes.includes(id))!.id);
  expect(seen().detail).toMatch(/does not go to .* five are possible/);
});

test.each([0, 1])('after %i s, a stepped read gets its row from a storage node', async (s) => {
  const { press, seen, presenter, player } = openVolume();
  player.seek({ timeUs: TERABYTE_START_POSITION.timeUs + seconds(s), n: 0 });
  await player.settled();
  await presenter.controls.showRead();
  await press(2);
  expect(seen().id).toBe('read.reconstructed');
  await press(2);
  expect(seen().headline).toMatch(/^The client reads “/);
});

test('a read of a row whose write is in flight says that it came first', async () => {
  const { press, seen, presenter, player } = openVolume();
  player.seekUntil(seconds(1), ({ notes }) => notes.some(({ type }) => type === 'batch-sent'));
  await player.settled();
  await presenter.controls.showRead();
  while (seen().steps?.action === 'step') {
    await press();
    expect(`${seen().headline} ${seen().detail} ${seen().subject?.label}`).not.toContain('current');
  }
  expect(seen().detail).toMatch(/^The read came first: “.+” was not committed/);
});

test('a write behind a stuck one says whose acks are counted, and why a restart frees it', async () => {
  const { press, click, seen, presenter, player } = openVolume();
  for (const id of ['A6', 'B8', 'C2']) await click(id);
  const link = presenter.screen().links.find(([label]) => label === 'Write to group 41');
  (link as CaptionLink)[1]();
  player.pause();
  player.seekUntil(seconds(1), () => !!player.view().volume.blockingRecord);
  await player.settled();
  for (let k = 0; k < 8 && seen().id !== 'step.stuck'; k++) await press();
  expect(seen().subject?.label).toBe('earlier write’s acks');
  await click('A6');
  expect(seen().detail).toMatch(/an earlier write in group 41, which has a copy on A6/);
});

test('the write to a group without a quorum has the reader’s latest word', async () => {
  const { click, presenter, player } = openVolume();
  player.executeAct({ op: 'reserve-row', id: 2000 });
  player.executeAct(writeWordAct(2000, 'plum'));
  for (const id of ['A6', 'B8', 'C2']) await click(id);
  const link = presenter.screen().links.find(([label]) => label === 'Write to group 41');
  (link as CaptionLink)[1]();
  expect(wordOfAct(player.run().interventions.at(-1)!.act)).toBe('plum');
});
