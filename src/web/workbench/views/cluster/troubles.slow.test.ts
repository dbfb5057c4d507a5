/** Checks that the Cluster view shows each kind of trouble, in runs that really have it. */
import { describe, expect, it } from 'vitest';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { sceneItems } from '../../../../graphics/scene/texts.testkit.ts';
import type { Act } from '../../../../sim/aurora/intervention.ts';
import { drawWorkbench } from './workbench-picture.testkit.ts';

const quiet = () => RunSource.preset('quiet');
const draw = (run: RunSource, group?: number) => drawWorkbench(run.source(group));
const WRITE: Act = { op: 'write', count: 1 };

describe('without color, the picture distinguishes', () => {
  const COLOR_KEYS = ['fill', 'stroke', 'color', 'alpha'];
  const shapesOf = (run: RunSource, owner: string): string =>
    JSON.stringify(
      sceneItems(draw(run.after(10), 0).picture.scene).filter(({ of }) => of === owner),
      (key, value) => (COLOR_KEYS.includes(key) ? undefined : value),
    );
  const faultsOf = (target: string): readonly (readonly Act[])[] => [
    [],
    [{ op: 'crash', target }],
    [
      { op: 'crash', target },
      { op: 'restore', target },
    ],
    [{ op: 'isolate', target, on: true }],
    [{ op: 'partition', from: [target], to: ['W'], on: true }],
  ];
  const nodeFaults = (['lose', 'patch', 'drop-next'] as const).map((op) => [{ op, target: 'A1' }]);

  it.each([
    ['A1', [...faultsOf('A1'), ...nodeFaults, [{ op: 'slow', target: 'A1', on: true }]]],
    ['R1', faultsOf('R1')],
    ['zone:C', [[], [{ op: 'crash-zone', az: 'C' }], [{ op: 'isolate-zone', az: 'C', on: true }]]],
    ['control', [[], [{ op: 'control', on: false }]]],
  ] as const)('the states of %s', (owner, faults) => {
    const shapes = faults.map((acts) => shapesOf(quiet().act(...acts), owner));
    expect(new Set(shapes).size).toBe(faults.length);
  });

  it('tail segments from full ones, and counts both quorum sets', () => {
    const { model, texts } = draw(RunSource.preset('full-and-tail'));
    expect(texts.filter((text) => text === 'log only')).toHaveLength(3);
    expect(model.count?.sets.map(({ name }) => name)).toEqual(['any', 'full']);
  });
});

describe('a failover', () => {
  it('names each phase of recovery, and counts the replies up to a read quorum', () => {
    const run = RunSource.fromStart('failover').until('recovery-answered');
    const first = draw(run, 0);
    expect(first.noteOf(first.model.writerId!)).toMatch(/epoch|VCL|recovering/);
    expect(first.model.count?.unit).toBe('replies');
    expect(first.model.count?.sets[0]?.isMet).toBe(false);
    const { model, noteOf } = draw(run.until('recovery-points'), 0);
    expect(model.count?.sets[0]?.isMet).toBe(true);
    expect(noteOf('control')).toContain('waiting for recovery');
  });

  it('moves the client to the promoted replica', () => {
    const { model } = draw(
      quiet().act({ op: 'promote', target: 'R1' }).until('volume-opened').after(1e6),
    );
    expect(model.writerId).toMatch(/^R/);
    expect(model.client?.instanceId).toBe(model.writerId);
  });

  it('is not labeled as choosing a writer while it is blocked', () => {
    const run = RunSource.preset('no-replicas').act({ op: 'crash-zone', az: 'A' }).after(1_000);
    run.act({ op: 'promote', target: null }).after(8_000);
    expect(draw(run).noteOf('control')).toContain('failover blocked');
  });

  it('marks the old writer as fenced once storage has rejected it', () => {
    expect(draw(RunSource.fromStart('zombie').until('fenced')).noteOf('W')).toContain('fenced');
  });

  it('marks the records that recovery has discarded', () => {
    const { model } = draw(RunSource.fromStart('crash-recovery').until('volume-opened'));
    const marks = model.zones.flatMap(({ nodes }) => nodes.flatMap((node) => node.marks));
    expect(marks).toContain('truncated');
  });
});

describe('a membership change', () => {
  const replace = (run: RunSource, target: string) =>
    run.act({ op: 'replace', target, reason: 'suspected' }).after(200_000);

  it('counts the old and the new set, and shows the copy and its progress', () => {
    const { model, texts, noteOf } = draw(replace(quiet().kill('A1'), '0/a'), 0);
    expect(model.count?.sets.map(({ name }) => name)).toEqual(['old', 'new']);
    expect(texts).toContain('and');
    expect(model.copies).toHaveLength(1);
    expect(noteOf(model.copies[0]!.to)).toMatch(/\d+%/);
    expect(noteOf('control')).toContain('repairing group 0');
  });

  it('counts only the worst of four sets if a second member fails during the change', () => {
    const run = replace(replace(quiet().kill('A1', 'B1'), '0/a'), '0/c');
    const { model, texts } = draw(run, 0);
    expect(model.count?.sets).toMatchObject([{ name: '', value: 4, needed: 4, isMet: true }]);
    expect(texts.join()).not.toMatch(/mixed|≥/);
    // Three of the four sets still have four members up, but a write needs all four sets.
    expect(draw(run.kill('C1'), 0).model.count?.sets).toMatchObject([{ value: 3, isMet: false }]);
  });

  it('leaves out the segments of a zone that the quorum has dropped', () => {
    const run = quiet().act({ op: 'crash-zone', az: 'C' }).after(1_000);
    run.act({ op: 'extended-loss', az: 'C', on: true }).after(100_000);
    const [set] = draw(run, 0).model.count!.sets;
    expect([set?.needed, set?.sectors.length]).toEqual([3, 4]);
  });
});

it('shows a gap in a log, and the record beyond it', () => {
  const run = RunSource.preset('six-copies').act({ op: 'drop-next', target: '0/a' }, WRITE);
  run.until('commit-returned').act(WRITE).until('commit-returned');
  const { marks } = draw(run).model.zones[0]!.nodes[0]!;
  expect(marks).toEqual(expect.arrayContaining(['missing', 'beyond gap']));
});

it('ends a lost message in a cross', () => {
  const source = RunSource.preset('six-copies')
    .act({ op: 'drop-next', target: '0/e' }, WRITE)
    .until('batch-sent')
    .source();
  const lost = source.view.flights.find(({ toHost }) => toHost === 'C1')!;
  expect(drawWorkbench(source).ids).not.toContain(`${lost.id}.cross`);
  const { ids, texts } = drawWorkbench(source, { display: { shownUs: lost.dueUs } });
  expect(ids).toContain(`${lost.id}.cross`);
  expect(texts).toContain('lost');
});

it('names the page that a node is reconstructing', () => {
  const run = RunSource.fromStart('tiny-cache');
  while (run.source().view.rebuilds.length === 0) run.until('page-base');
  const { host, page } = run.source().view.rebuilds.at(-1)!;
  expect(draw(run).noteOf(host)).toContain(`page ${page}`);
});

it('shows a restored volume beside the control plane and S3', () => {
  const run = RunSource.fromStart('restore');
  while (!run.source().view.restored) run.after(50_000);
  const { model, noteOf } = draw(run);
  expect(model.services.map(({ id }) => id)).toEqual(['control', 'restored', 'S3']);
  expect(noteOf('restored')).toMatch(/restor/i);
});

it('names the protection group that the count is for', () => {
  const run = quiet();
  expect([0, 2].map((group) => draw(run, group).model.count?.group)).toEqual([0, 2]);
  expect(draw(run).ids.some((id) => id.endsWith('.group-name'))).toBe(true);
});

it.each(['B1', 'R1', 'C'])('rings the power icon of %s while writes wait for it', (id) => {
  const display = { rings: [{ part: `power:${id}`, kind: 'awaited' }] } as const;
  expect(drawWorkbench(quiet().source(), { display }).ids).toContain(`frames.awaited-${id}`);
});
