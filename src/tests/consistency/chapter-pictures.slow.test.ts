import { expect, it } from 'vitest';
import { createTestApp } from '../../app/app.testkit.ts';
import { FrameReader, NO_CHOICES } from '../../app/cluster/frame-reader.ts';
import { CHAPTERS } from '../../lessons/chapters/chapters.ts';
import { simulateChapter } from '../../lessons/chapters/model/simulate-chapter.ts';
import { findPresetRun } from '../../scenario/preset-run.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { findHeldBackLsn } from '../../status/components/durable-lsn.ts';

async function createWorkbench() {
  const { player, store } = (await createTestApp({ hidesTools: false })).app;
  const reader = new FrameReader(player);
  /** Returns the acks of the group's latest record, as the writer has them and as they are drawn. */
  const readCounts = (isPlaying: boolean, nowMs: number) => {
    const { focusGroup } = store.getState();
    const playback = { isPlaying, rateUs: 1_000, nowMs };
    const { count, log } = reader.read({ ...NO_CHOICES, focusGroup }, playback).model;
    const view = player.view();
    const { id, meter, healthy, copies } = view.groups[focusGroup as number]!;
    // Otherwise the picture may count nodes, or the acks of an earlier record.
    if (!meter || healthy < copies || findHeldBackLsn(view, id) !== null) return [];
    return [{ acked: meter.acked, drawn: count?.sets[0]?.value, ...log }];
  };
  return { player, store, readCounts };
}

it.each(['s03', 's04', 's05'])('in %s, the picture counts the writer’s acks', async (id) => {
  const { player, store, readCounts } = await createWorkbench();
  const counts = [];
  for (const { step, end } of simulateChapter(CHAPTERS.find((each) => each.id === id)!)) {
    if (step.view) continue;
    store.getState().setFocusGroup(step.group ?? null);
    player.open(end.run, end.at);
    await player.settled();
    counts.push(...readCounts(false, 0));
  }
  expect(counts.length).toBeGreaterThan(1);
  expect(counts.map(({ drawn }) => drawn)).toEqual(counts.map(({ acked }) => acked));
});

it('the picture still counts the writer’s acks when its columns stand for ranges', async () => {
  const { player, readCounts } = await createWorkbench();
  player.open(findPresetRun('busy')!.run);
  const counts = [];
  for (let us = 0; us < 20_000; us += 250) {
    player.seek(endOfInstant(us));
    await player.settled();
    counts.push(...readCounts(true, us).filter(({ lsnsPerColumn }) => lsnsPerColumn > 1));
  }
  expect(counts.length).toBeGreaterThan(1);
  expect(counts.map(({ drawn }) => drawn)).toEqual(counts.map(({ acked }) => acked));
});
