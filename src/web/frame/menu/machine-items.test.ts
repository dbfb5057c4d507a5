import { expect, it } from 'vitest';
import { RunSource } from '../../../analysis/cluster/run-source.testkit.ts';
import type { EntityRef } from '../../../app/store/app-store.ts';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { machineItems } from './machine-items.ts';

function menuOf(kind: EntityRef['kind'], id: string) {
  const run = RunSource.preset('one-row').after(1_000);
  const read = () =>
    machineItems(
      run.source().view,
      { kind, id },
      { act: (act) => run.act(act).after(1), lookInside() {}, inspect() {} },
    ).items;
  return {
    labels: () =>
      read()
        .map(({ label }) => label)
        .join(', '),
    choose: (label: string) =>
      read()
        .find((each) => each.label === label)!
        .run(),
  };
}

it.each([
  [
    'node',
    'A1',
    'Kill A1, Slow it down, Cut it off the network, Destroy its disk, Look inside, Inspect',
  ],
  [
    'instance',
    'R1',
    'Kill R1, Slow it down, Cut it off the network, Fail over to it, Look inside, Inspect',
  ],
  ['zone', 'C', 'Kill Availability Zone C, Cut it off the network, Add a replica, Inspect'],
] as const)('lists the common acts of %s %s', (kind, id, labels) => {
  expect(menuOf(kind, id).labels()).toBe(labels);
});

it.each([
  ['node', 'A1', 'Slow it down', 'Restore its speed'],
  ['instance', 'R1', 'Slow it down', 'Restore its speed'],
  ['instance', 'W', 'Cut it off the network', 'Reconnect it'],
  ['zone', 'C', 'Cut it off the network', 'Reconnect it'],
] as const)('%s %s: “%s” is taken back by “%s”', (kind, id, fault, opposite) => {
  const { labels, choose } = menuOf(kind, id);
  const before = labels();
  choose(fault);
  expect(labels()).not.toContain(fault);
  choose(opposite);
  expect(labels()).toBe(before);
});

it('leaves out what does not apply to a destroyed node', () => {
  const { labels, choose } = menuOf('node', 'A1');
  choose('Destroy its disk');
  expect(labels()).toBe('Restart A1 with an empty disk, Look inside, Inspect');
});

it('says why a full zone offers no replica', () => {
  const run = RunSource.preset('one-row');
  for (let left = 5; left > 0; left--) run.act(addInstanceAct('C')).after(5_000);
  const handlers = { act() {}, lookInside() {}, inspect() {} };
  expect(machineItems(run.source().view, { kind: 'zone', id: 'C' }, handlers).items).toContainEqual(
    expect.objectContaining({
      label: 'Add a replica',
      disabledReason: 'Availability Zone C already has the maximum of five replicas.',
    }),
  );
});

it('lists a node’s protection groups among tiles', () => {
  const { view } = RunSource.preset('terabyte').source();
  const picked: number[] = [];
  const handlers = { act() {}, lookInside() {}, inspect() {}, pickGroup: picked.push.bind(picked) };
  for (const { run } of machineItems(view, { kind: 'node', id: 'B6' }, handlers).more) run();
  expect(new Set(picked).size).toBe(view.hosts.find(({ id }) => id === 'B6')!.segments.length);
  for (const group of picked)
    expect(view.groups[group]!.segments.map(({ host }) => host)).toContain('B6');
});
