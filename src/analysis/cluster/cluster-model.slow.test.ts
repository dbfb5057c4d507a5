import { describe, expect, it } from 'vitest';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { SIX_COPIES_PRESET } from '../../scenario/six-copies.ts';
import type { ClusterConfig } from '../../sim/aurora/settings/config.ts';
import { deriveClusterModel } from './cluster-model.ts';
import { createLogScale } from './log-scale.ts';
import type { ClusterModel } from './model.ts';
import type { ClusterOptions } from './options.ts';
import { RunSource } from './run-source.testkit.ts';

const sixNodes = (config: Partial<ClusterConfig> = {}) =>
  new RunSource({
    scenario: { ...SIX_COPIES_PRESET, config: { ...SIX_COPIES_PRESET.config, ...config } },
    seed: 114,
    interventions: [],
  });
const modelOf = (run: RunSource, options?: ClusterOptions) =>
  deriveClusterModel(run.source(), options);
const nodesOf = ({ zones }: ClusterModel) => zones.flatMap(({ nodes }) => nodes);
const nodeOf = (model: ClusterModel, id: string) => nodesOf(model).find((node) => node.id === id)!;
const lastMark = (model: ClusterModel, id: string) => nodeOf(model, id).marks?.at(-1);

describe('the count of acks', () => {
  it('has no ack from a dead node in fast playback, once a later write is durable', () => {
    const run = new RunSource(createHomeRun()).to(2_000_000).act({ op: 'lose', target: 'C1' });
    const { count } = modelOf(run.after(100_000), { lsnsPerColumn: 64 });
    expect(count).toMatchObject({ unit: 'acks', result: 'durable', sets: [{ value: 5 }] });
  });

  it('turns the records green, and moves the line, on the fourth ack', () => {
    const run = sixNodes().until('commit-queued', 'acked', 'acked', 'acked');
    const before = modelOf(run);
    expect(before.count).toMatchObject({ result: null, sets: [{ value: 3, needed: 4 }] });
    expect(lastMark(before, 'A1')).toBe('pending');
    expect(before.log.markers[0]?.lsn).toBe(1_000);

    const after = modelOf(run.until('acked'));
    expect(after.count).toMatchObject({ result: 'durable', sets: [{ value: 4, isMet: true }] });
    expect(lastMark(after, 'A1')).toBe('durable');
    expect(after.log.markers[0]?.lsn).toBe(after.log.columns.at(-1)?.lsn);
    expect(nodesOf(after).filter(({ wire }) => wire === 'acked')).toHaveLength(4);
  });

  it('keeps the ack of a node that has since failed', () => {
    const { count } = modelOf(sixNodes().until('commit-returned').kill('A1'));
    expect(count).toMatchObject({ result: 'durable', sets: [{ value: 4 }] });
    expect(count?.sets[0]?.sectors[0]).toMatchObject({ host: 'A1', isCounted: true, isDown: true });
  });

  it('does not exist without a writer, but the durable line stays', () => {
    const { count, log, zones } = modelOf(sixNodes().until('commit-returned').kill('W').after(50));
    expect(count).toBeNull();
    expect(log.markers[0]?.lsn).toBe(1_003);
    expect(zones.flatMap(({ nodes }) => nodes.map(({ wire }) => wire))).toEqual(
      Array(6).fill(null),
    );
  });

  it('is one for the old members and one for the new during a repair', () => {
    const run = RunSource.preset('suspect-replaced');
    while (run.source().group.segments.every(({ percent }) => !percent)) run.after(100_000);
    const model = modelOf(run);
    expect(model.count).toMatchObject({
      operator: 'and',
      sets: [
        { name: 'old', needed: 4 },
        { name: 'new', needed: 4 },
      ],
    });
    expect(model.copies).toHaveLength(1);
    expect(nodesOf(model).filter(({ wire }) => wire !== null)).toHaveLength(7);
    expect(modelOf(run.kill(model.copies[0]!.from)).copies).toEqual([]);
  });

  it.each(['six-copies', 'lossy', 'full-and-tail', 'figure-3', 'zone-lost'])(
    'never says durable without a quorum in %s',
    (id) => {
      const run = RunSource.preset(id);
      let durableCount = 0;
      for (let k = 0; k < 600 && run.step(); k++) {
        const { count } = modelOf(run);
        if (count?.result !== 'durable') continue;
        durableCount++;
        const met = count.sets.map(({ value, needed }) => value >= (needed ?? 0));
        expect(count.operator === 'or' ? met.includes(true) : !met.includes(false)).toBe(true);
      }
      expect(durableCount).toBeGreaterThan(0);
    },
  );
});

describe('the logs', () => {
  it('leave a record of another protection group blank, and mark only a real gap', () => {
    const source = RunSource.preset('figure-3').source();
    const model = deriveClusterModel(source);
    const [first] = source.view.groups;
    const marksOfGroup0 = first!.segments.map(({ host }) => nodeOf(model, host).marks!);
    const isOwn = model.log.columns.map(({ lsn }) => lsn % 2 === 1);
    for (const marks of marksOfGroup0)
      expect(marks.filter((_, k) => !isOwn[k])).toEqual(Array(4).fill('none'));
    expect(marksOfGroup0.flat()).toEqual(expect.arrayContaining(['missing', 'beyond gap']));
  });

  it('keep the VDL and the VCL in view when a hundred records wait', () => {
    const { log } = modelOf(RunSource.preset('complete-not-durable'));
    expect(log.hasAxis).toBe(true);
    expect(log.columns.map(({ lsn }) => lsn)).toEqual([1_001, 1_007, 1_008, 1_100]);
    expect(log.markers.map(({ lsn }) => lsn)).toEqual([1_000, 1_007]);
  });

  it('use one column for many LSNs under load, and one for each while paused', () => {
    const [run, logScale] = [RunSource.preset('busy'), createLogScale()];
    const scales = Array.from({ length: 30 }, () =>
      logScale(run.after(1_000).source().view, 10_000, true),
    );
    expect(scales.at(-1)).toBeGreaterThan(1);
    expect(logScale(run.source().view, 10_000, false)).toBe(1);
  });

  it('stay at one column for each record while single writes play', () => {
    const [run, logScale] = [sixNodes(), createLogScale()];
    const scales = Array.from({ length: 200 }, () =>
      logScale(run.after(100).source().view, 500, true),
    );
    expect(new Set(scales)).toEqual(new Set([1]));
  });
});

it('shows a reconstruction in its row until the next write starts', () => {
  const run = new RunSource(createHomeRun())
    .to(HOME_START_POSITION.timeUs)
    .until('record-applied', 'page-admitted');
  const { page } = run.source();
  const reading = nodesOf(modelOf(run)).filter(({ rebuild }) => rebuild);
  expect(reading).toMatchObject([{ rebuild: { page: page?.page, left: [] } }]);
  expect(reading[0]?.rebuild?.applied).toHaveLength(page?.recordCount ?? Number.NaN);
  expect(nodesOf(modelOf(run.until('commit-queued'))).filter(({ rebuild }) => rebuild)).toEqual([]);
});

it('draws the writer that clients use while its successor cannot fence it', () => {
  const to = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
  const run = sixNodes({ replicas: 1, engine: 12 })
    .act({ op: 'partition', from: ['R1'], to, on: true }, { op: 'promote', target: 'R1' })
    .after(20_000);
  const { zones, client } = modelOf(run);
  expect(zones.flatMap(({ instances }) => instances)).toMatchObject([
    { id: 'W', role: 'Writer', status: 'healthy', note: null },
    { id: 'R1', names: ['New writer', 'R1'], alias: ['was R1'], status: 'recovering' },
  ]);
  expect(client).toMatchObject({ instanceId: 'W', isConnected: true });
});
