import { expect, it } from 'vitest';
import { createHomeRun } from '../../../scenario/home-run.ts';
import { createTerabyteRun } from '../../../scenario/terabyte-run.ts';
import { openTwoClusters } from './driver.testkit.ts';

it.each([
  ['10 GB', createHomeRun],
  ['1 TB', createTerabyteRun],
])('shows the same row on both halves at %s', async (_, createRun) => {
  const view = await openTwoClusters(createRun());
  const pairs = Array.from({ length: 40 }, () => {
    view.wait(23_000);
    const { aurora, mysql } = view.read().model;
    const writer = aurora.zones[0]!.instances[0]!.memory?.cached;
    const primary = mysql.zones[0]!.server.page;
    // While a write is under way, one half can be ahead of the other.
    const isSettled = aurora.client?.state !== 'waiting' && mysql.client.state === 'idle';
    return isSettled && writer ? [[writer.value, primary?.value]] : [];
  }).flat();
  expect(pairs.length).toBeGreaterThan(20);
  expect(pairs.filter(([aurora, mysql]) => aurora !== mysql)).toEqual([]);
});
