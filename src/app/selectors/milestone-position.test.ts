import { expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';
import { milestonePosition } from './milestone-position.ts';

it('finds the positions at which a record was sent and then became durable', async () => {
  const { app, api } = await createPausedTestApp();
  await api.seek(20_000);
  const { player } = app;
  const lsn = 1004;
  const sent = milestonePosition(player, { kind: 'sending', lsn });
  const durable = milestonePosition(player, { kind: 'durability', lsn });
  expect(sent!.timeUs).toBeGreaterThan(0);
  expect(durable!.timeUs).toBeGreaterThan(sent!.timeUs);
  await api.seek(durable!);
  expect(player.view().volume.vdl).toBeGreaterThanOrEqual(lsn);
  await api.seek({ timeUs: durable!.timeUs, n: durable!.n - 1 });
  expect(player.view().volume.vdl).toBeLessThan(lsn);
});

it('returns null for a milestone that has not been reached', async () => {
  const { app, api } = await createPausedTestApp();
  await api.seek(5_000);
  expect(milestonePosition(app.player, { kind: 'durability', lsn: 9_999 })).toBeNull();
  expect(milestonePosition(app.player, { kind: 'reply', txn: 9_999 })).toBeNull();
});
