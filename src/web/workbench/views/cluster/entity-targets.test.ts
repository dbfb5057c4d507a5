import { describe, expect, it } from 'vitest';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import type { ClusterTarget } from '../../../../graphics/scene/cluster/display.ts';
import { elementBox } from '../../../../graphics/scene/cluster/menus/machine-buttons.ts';
import { center, contains } from '../../../../graphics/scene/drawing/geometry.ts';
import { VIEWPORT_SIZES } from '../../../../graphics/scene/texts.testkit.ts';
import { createTerabyteRun } from '../../../../scenario/terabyte-run.ts';
import { entityTargets } from './entity-targets.ts';
import { isKeyStop, nextTargetForKey } from './toolbar.ts';
import { drawWorkbench } from './workbench-picture.testkit.ts';

const PHONE = { widthPx: 390, heightPx: 464 };
const quiet = RunSource.preset('quiet');

const targetsOf = (frame: ReturnType<typeof drawWorkbench>, isTouch = false) =>
  entityTargets({
    ...frame,
    minPx: isTouch ? 44 : 24,
    clientId: 'clients',
    nameOf: ({ id }) => id,
  });
const ofKind = (targets: readonly ClusterTarget[], kind: string) =>
  targets.filter((target) => target.entity?.kind === kind);
const idsOf = (targets: readonly ClusterTarget[]): string => targets.map(({ id }) => id).join(' ');

it('lists the client, each zone with its machines, and then the services', () => {
  const targets = targetsOf(drawWorkbench(RunSource.preset('one-group').source()));
  expect(idsOf(targets.filter(({ entity }) => entity))).toBe(
    'clients A W A1 A2 B R1 B1 B2 C R2 C1 C2 control S3',
  );
});

it('takes one key press per tile, and leads on past the tiles’ edge', () => {
  const targets = targetsOf(drawWorkbench(new RunSource(createTerabyteRun()).source()));
  const after = (id: string, key: string) =>
    nextTargetForKey(targets, targets.find((each) => each.id === id)!, key, false)?.id;
  expect([after('A1', 'ArrowRight'), after('B2', 'Home'), after('A16', 'ArrowRight')]).toEqual([
    'A2',
    'B1',
    'B',
  ]);
});

describe.each(['one-group', 'quiet', 'many-replicas', 'paper'])('in %s', (preset) => {
  const source = RunSource.preset(preset).source();

  it.each(VIEWPORT_SIZES)('the arrow keys reach every button at $widthPx px', (size) => {
    const opened = { id: source.group.segments[2]!.host };
    for (const options of [{}, { opened }]) {
      const targets = targetsOf(drawWorkbench(source, { size, options })).filter(isKeyStop);
      const reached = new Set(targets.slice(0, 1));
      for (const from of reached)
        for (const key of ['ArrowUp', 'ArrowDown', 'ArrowLeft', 'ArrowRight', 'Home', 'End'])
          reached.add(nextTargetForKey(targets, from, key, false) ?? from);
      expect(idsOf(targets.filter((target) => !reached.has(target)))).toBe('');
      expect(new Set(targets.map(({ id }) => id)).size).toBe(targets.length);
    }
  });

  it.each([false, true])(
    'no button that opens covers the middle of one that kills (touch: %s)',
    (isTouch) => {
      for (const size of VIEWPORT_SIZES) {
        const targets = targetsOf(drawWorkbench(source, { size }), isTouch);
        // A zone's button can reach into the zone above, where it lies under any magnifier.
        const powers = targets.filter(({ action }) => action?.act?.op === 'crash');
        const covered = targets.filter(
          (target) =>
            (target.opens || target.menuOf) &&
            powers.some((power) => contains(target, center(elementBox(power, targets)))),
        );
        expect(idsOf(covered)).toBe('');
      }
    },
  );
});

it('kills by the same buttons as the picture without the tools', () => {
  const frame = drawWorkbench(quiet.source());
  const killers = (targets: readonly ClusterTarget[]) =>
    targets.flatMap(({ isDeferred, ...target }) => (target.action ? target : []));
  expect(idsOf(killers(targetsOf(frame)))).toContain('B1');
  expect(killers(targetsOf(frame))).toEqual(killers(frame.picture.hitTargets));
});

it('gives each segment its own button', () => {
  const source = quiet.source();
  const ids = ofKind(targetsOf(drawWorkbench(source)), 'segment').map(({ id }) => id);
  expect(ids.sort()).toEqual(source.view.hosts.flatMap(({ segments }) => segments).sort());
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
