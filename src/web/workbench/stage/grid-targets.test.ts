import { describe, expect, it } from 'vitest';
import { RunSource } from '../../../analysis/cluster-model/run-source.testkit.ts';
import { overlaps } from '../../../graphics/scene/drawing/geometry.ts';
import { VIEWPORT_SIZES } from '../../../graphics/scene/texts.testkit.ts';
import { drawWorkbench } from '../painting/workbench-picture.testkit.ts';
import { nextTargetForKey } from './grid-navigation.ts';
import { type EntityTarget, type GridTarget, placeGrid } from './grid-targets.ts';

const PHONE = { widthPx: 390, heightPx: 464 };
const quiet = RunSource.preset('quiet');

const targetsOf = (frame: Parameters<typeof placeGrid>[0], isTouch = false) =>
  placeGrid(frame, isTouch).rows.flat();
const ofKind = (targets: readonly GridTarget[], kind: string) =>
  targets.filter((target): target is EntityTarget => target.entity?.kind === kind);
const idsOf = (targets: readonly GridTarget[]): string => targets.map(({ id }) => id).join(' ');

it('lists the client, each zone with its machines, and then the services', () => {
  const { rows } = placeGrid(drawWorkbench(RunSource.preset('one-group').source()), false);
  expect(rows.map(idsOf)).toEqual([
    'clients',
    'A W A1 A2',
    'B R1 B1 B2',
    'C R2 C1 C2',
    'control S3',
  ]);
});

describe.each(['one-group', 'quiet', 'many-replicas', 'paper'])('in %s', (preset) => {
  const source = RunSource.preset(preset).source();

  it.each(VIEWPORT_SIZES)('the arrow keys reach every button at $widthPx px', (size) => {
    const opened = { id: source.group.segments[2]!.host };
    for (const options of [{}, { opened }]) {
      const targets = targetsOf(drawWorkbench(source, { size, options }));
      const reached = new Set(targets.slice(0, 1));
      for (const from of reached)
        for (const key of ['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'Home', 'End'])
          reached.add(nextTargetForKey(targets, from, key, false) ?? from);
      expect(idsOf(targets.filter((target) => !reached.has(target)))).toBe('');
      expect(new Set(targets.map(({ id }) => id)).size).toBe(targets.length);
    }
  });

  it.each([false, true])('no button that opens overlaps one that kills (touch: %s)', (isTouch) => {
    for (const size of VIEWPORT_SIZES) {
      const targets = targetsOf(drawWorkbench(source, { size }), isTouch);
      const machines = [...ofKind(targets, 'node'), ...ofKind(targets, 'instance')];
      const powers = machines.flatMap(({ powerButton }) => powerButton ?? []);
      const covered = machines.filter(
        ({ openButton }) => openButton && powers.some((power) => overlaps(power, openButton)),
      );
      expect(idsOf(covered)).toBe('');
    }
  });
});

it('gives every protection group a button, or on a touch screen the next one', () => {
  expect(idsOf(ofKind(targetsOf(drawWorkbench(quiet.source(1))), 'group'))).toBe('0 1 2 3');
  const nextGroup = (group: number) =>
    idsOf(ofKind(targetsOf(drawWorkbench(quiet.source(group), { size: PHONE }), true), 'group'));
  expect([0, 3].map(nextGroup)).toEqual(['1', '0']);
});

it('represents each segment by its own button or by its node', () => {
  const source = quiet.source();
  for (const size of VIEWPORT_SIZES) {
    const targets = targetsOf(drawWorkbench(source, { size }));
    const ids = [
      ...ofKind(targets, 'segment').map(({ id }) => id),
      ...ofKind(targets, 'node').flatMap(({ segments = [] }) => segments),
    ];
    expect(ids.sort()).toEqual(source.view.hosts.flatMap(({ segments }) => segments).sort());
  }
});

it('reaches each of 15 replicas on a phone, through the chip for those that do not fit', () => {
  const source = RunSource.preset('many-replicas').source();
  const pins: (string | null)[] = [null];
  for (const pinned of pins) {
    const targets = targetsOf(drawWorkbench(source, { size: PHONE, options: { pinned } }), true);
    pins.push(...ofKind(targets, 'instance').flatMap(({ id }) => (pins.includes(id) ? [] : id)));
  }
  expect(pins.slice(1).sort()).toEqual(source.view.instances.map(({ id }) => id).sort());
});
