import { describe, expect, it } from 'vitest';
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { createTestApp } from '../../../../app/app.testkit.ts';
import {
  type ClusterChoices,
  FrameReader,
  NO_CHOICES,
} from '../../../../app/cluster/frame-reader.ts';
import { hitTargetAt } from '../../../../graphics/scene/drawing/picture.ts';
import { CHAPTERS } from '../../../../lessons/chapters/chapters.ts';
import { findPresetRun, type PositionedRun } from '../../../../scenario/preset-run.ts';
import { endOfInstant } from '../../../../sim/engine/time.ts';
import { messageTargetsOf } from './entity-targets.ts';
import { drawWorkbench } from './workbench-picture.testkit.ts';

const PAUSED = { isPlaying: false, rateUs: 500, nowMs: 0 };
const ROUTING = CHAPTERS.find(({ id }) => id === 's03')!.opening;

async function open({ run, at }: PositionedRun) {
  const { app } = await createTestApp({ hidesTools: false });
  const { player, store } = app;
  player.open(run, at);
  await player.settled();
  const reader = new FrameReader(player);
  const read = (choices: Partial<ClusterChoices> = {}) =>
    reader.read({ ...NO_CHOICES, focusGroup: store.getState().focusGroup, ...choices }, PAUSED);
  const seek = (timeUs: number) => {
    player.seek(endOfInstant(timeUs));
    return player.settled();
  };
  return { player, reader, read, seek };
}

const litIds = ({ zones, subject }: ClusterModel): string =>
  zones
    .flatMap(({ instances, nodes }) => [...instances, ...nodes])
    .flatMap(({ id }) => (subject?.parts.includes(`machine:${id}`) ? id : []))
    .join(' ');

it('still counts the ack of a node that is killed after it has acked', async () => {
  const { player, read } = await open(ROUTING);
  player.executeAct({ op: 'crash', target: 'A4' });
  await player.settled();
  const { count } = read().model;
  expect(count).toMatchObject({ unit: 'acks', result: 'durable', group: 1, sets: [{ value: 4 }] });
  expect(count?.sets[0]?.sectors).toContainEqual(
    expect.objectContaining({ host: 'A4', isCounted: true, isDown: true }),
  );
});

describe('following', () => {
  it('a transaction dims the machines and messages that have no part in it', async () => {
    const { player, read, seek } = await open(findPresetRun('quiet')!);
    player.executeAct({ op: 'write', count: 1 });
    const redo = () => player.view().flights.filter(({ kind }) => kind === 'redo');
    for (let us = player.view().timeUs; redo().length === 0 && us < 1e4; us += 50) await seek(us);
    const { model } = read({ followedTxn: redo()[0]!.txns[0]! });
    const nodes = litIds(model)
      .split(' ')
      .filter((id) => /^[ABC]/.test(id));
    expect(nodes).toEqual([...new Set(redo().map(({ toHost }) => toHost))].sort());
    expect(model.subject?.parts).toEqual(
      expect.arrayContaining(redo().map(({ id }) => `message:${id}`)),
    );
  });

  it('a page read lights only its instance and its storage node', async () => {
    const { read, seek } = await open(findPresetRun('unread-own-write')!);
    await seek(RunSource.fromStart('unread-own-write').until('page-base').source().view.timeUs - 1);
    expect(litIds(read().model)).toBe('R1 B3');
  });
});

describe('outlines', () => {
  const idsOf = async (kind: string, choices: Partial<ClusterChoices>) => {
    const { rings = [] } = (await open(ROUTING)).read(choices).display;
    return rings.filter((each) => each.kind === kind).map(({ part }) => part);
  };

  it('a selected group in its six segments and the count', async () => {
    const ids = await idsOf('selected', { selection: { kind: 'group', id: '1' } });
    expect(ids).toEqual([...[...'abcdef'].map((slot) => `segment:1/${slot}`), 'count']);
  });

  it('a page in its segments and in the instances that cache it', async () => {
    const { page } = RunSource.preset('quiet').source().view.instances[0]!.cache[0]!;
    const ids = await idsOf('hover', { hover: { kind: 'page', id: String(page) } });
    expect(ids.filter((id) => id.includes('/'))).toHaveLength(6);
    expect(ids).toContain('machine:W');
  });

  it('the node that the last event changed', async () => {
    const { player, read } = await open(ROUTING);
    player.executeAct({ op: 'crash', target: 'B2' });
    await player.settled();
    expect(read().display.rings).toEqual([{ part: 'machine:B2', kind: 'changed' }]);
  });

  it('a segment by its node, if the node has no space for it', () => {
    const size = { widthPx: 390, heightPx: 480 };
    const { boxes } = drawWorkbench(RunSource.preset('quiet').source(0), { size }).picture;
    expect(boxes['2/a']).toEqual(boxes['A1']);
  });
});

it('derives the model once per view, and a few times a second under load', async () => {
  const { player, reader, seek } = await open(findPresetRun('busy')!);
  expect(reader.read(NO_CHOICES, PAUSED)).toBe(reader.read(NO_CHOICES, PAUSED));
  const [startUs, rateUs] = [player.view().timeUs, 50_000];
  const models: ClusterModel[] = [];
  for (let nowMs = 0; nowMs < 2_000; nowMs += 20) {
    await seek(startUs + (nowMs * rateUs) / 1_000);
    models.push(reader.read(NO_CHOICES, { isPlaying: true, rateUs, nowMs }).model);
  }
  expect(new Set(models.slice(50)).size).toBeLessThanOrEqual(6);
  expect(new Set(models.slice(50)).size).toBeGreaterThanOrEqual(5);
  expect(reader.read(NO_CHOICES, PAUSED).model.log.lsnsPerColumn).toBe(1);
});

it('finds the record of a message near a point, and none elsewhere', () => {
  const run = RunSource.preset('quiet').act({ op: 'write', count: 1 }).until('batch-sent');
  const { picture } = drawWorkbench(run.after(100).source());
  const hitTargets = messageTargetsOf(picture);
  const { drawn, flight } = picture.messages().find((each) => each.flight.kind === 'redo')!;
  expect(hitTargetAt({ hitTargets }, drawn.x + 2, drawn.y + 2)?.entity).toEqual({
    kind: 'record',
    id: String(flight.last),
  });
  expect(hitTargetAt({ hitTargets }, 0, 0)).toBeNull();
});
