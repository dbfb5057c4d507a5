import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { addInstanceAct } from '../../../scenario/acts/click-action.ts';
import { killOrRestartAction } from '../../../scenario/acts/power.ts';
import { createHomeRun, HOME_PRESET } from '../../../scenario/home-run.ts';
import type { RunSource } from '../run-source.testkit.ts';
import { addReplicas, modelOf, openRun } from './replicas.testkit.ts';

const instancesOf = (run: RunSource) => modelOf(run).zones.flatMap(({ instances }) => instances);
const instanceOf = (run: RunSource, id: string) => instancesOf(run).find((each) => each.id === id)!;

function loadOf(run: RunSource, id: string) {
  const { wire, share, lag } = instanceOf(run, id).load!;
  return { wire, share: share?.wordings[0], lag: lag?.wordings[0] };
}

const withThree = () => addReplicas(openRun(), 2).after(1_000_000);
const NO_LOAD = { wire: null, share: undefined, lag: undefined };

describe('the offer of a replica', () => {
  it('names the replicas in order, counts them, and ends at 15', () => {
    const run = openRun();
    for (const count of range(1, 15)) {
      expect(modelOf(run).replicaOffer).toMatchObject({
        count: `${count} of 15`,
        action: { act: addInstanceAct((['B', 'C', 'A'] as const)[count % 3]!) },
      });
      expect(instanceOf(addReplicas(run), `R${count + 1}`)).toBeDefined();
    }
    expect(modelOf(run).replicaOffer).toBeNull();
  });

  it('skips a zone that is down, cut off or full', () => {
    const zoneOf = (run: RunSource) => modelOf(run.after(5_000)).replicaOffer?.az;
    expect(zoneOf(openRun().act({ op: 'crash-zone', az: 'C' }))).toBe('A');
    const run = openRun().act({ op: 'isolate-zone', az: 'C', on: true });
    expect(zoneOf(run)).toBe('A');
    expect(zoneOf(addReplicas(run, 8))).toBe('A');
    expect(zoneOf(addReplicas(run))).toBeUndefined();
  });

  it('says why it adds none while the control plane is down', () => {
    const run = openRun().act({ op: 'control', on: false }).after(5_000);
    expect(modelOf(run).replicaOffer?.action).toMatchObject({
      act: null,
      reason: 'This needs the control plane, which is down.',
    });
  });
});

describe('a replica that is starting', () => {
  const run = openRun().act(addInstanceAct('C')).after(5_000);

  it('offers no restart', () => {
    const reason = 'R2 is still starting.';
    expect(instanceOf(run, 'R2').action).toEqual({ act: null, reason, on: false });
    expect(killOrRestartAction(run.source().view, 'R2')).toMatchObject({
      title: 'Kill R2',
      reason,
    });
  });

  it('has no reads and no lag', () => expect(loadOf(run, 'R2')).toEqual(NO_LOAD));
});

describe('the load of an instance', () => {
  it('is a count of a few reads, and a percentage of many', () => {
    const run = withThree();
    const shares = () => ['R1', 'R2', 'R3'].map((id) => loadOf(run, id).share);
    expect(shares()).toEqual(Array(3).fill(expect.stringMatching(/^([1-9] of \d|gets) reads$/)));
    expect(shares()).toContainEqual(expect.stringContaining(' of '));
    run
      .act({
        op: 'workload',
        workload: { ...HOME_PRESET.config.workload, perSecond: 500, readPermille: 1_000 },
      })
      .after(400_000);
    expect(shares()).toEqual(Array(3).fill(expect.stringMatching(/^[234]\d% of reads$/)));
  });

  it('is never a zero', () => {
    const run = addReplicas(openRun(), 14).after(1_000_000);
    const unread = run.source().view.instances.filter(({ readShare }) => readShare?.reads === 0);
    expect(unread[0]?.readShare?.total).toBeGreaterThan(0);
    for (const { id } of unread) expect(loadOf(run, id).share).toBe('gets reads');
  });

  it('is all reads at the only live replica, before the driver has noticed', () => {
    const run = withThree().kill('R1').kill('R2');
    expect(['R1', 'R2'].map((id) => loadOf(run, id).wire)).toEqual(['broken', 'broken']);
    expect(loadOf(run, 'R3').share).toBe('gets all reads');
  });

  it('is no share while the instance cannot fetch pages', () => {
    const run = withThree();
    for (const id of ['A1', 'A2', 'B1', 'B2', 'C1']) run.kill(id);
    expect(loadOf(run, 'R3').share).toMatch(/reads$/);
    expect(loadOf(run.kill('C2'), 'R3').share).toBe('cannot fetch pages');
  });

  it('shows a failed read and its retry, and then only the replicas that are left', () => {
    const run = withThree().kill('R1');
    expect(loadOf(run, 'R1')).toEqual({ ...NO_LOAD, wire: 'broken' });
    run.until('read-retried');
    expect(loadOf(run, 'R1')).toEqual({ ...NO_LOAD, wire: 'failed', share: 'a read failed' });
    expect(['R2', 'R3'].map((id) => loadOf(run, id).share)).toContain('read retried from R1');
    expect(loadOf(run.after(400_000), 'R1')).toEqual(NO_LOAD);
  });

  it('goes to the writer once no replica is left', () => {
    const run = openRun();
    expect([loadOf(run, 'W').wire, loadOf(run, 'R1').share]).toEqual([null, 'gets all reads']);
    run.kill('R1').until('read-retried').after(400_000);
    expect(loadOf(run, 'W')).toEqual({ ...NO_LOAD, wire: 'open', share: 'gets all reads' });
  });

  it('keeps going to a dead replica in a run of engine 11', () => {
    const home = createHomeRun();
    const config = { ...home.scenario.config, engine: 11 } as const;
    const run = openRun({ ...home, scenario: { ...home.scenario, config } }).kill('R1');
    expect(loadOf(run.after(1_000_000), 'R1')).toEqual({ ...NO_LOAD, wire: 'broken' });
  });

  it('has a lag that rises while the replica is slow', () => {
    const run = withThree();
    const lagMs = () => Number.parseFloat(loadOf(run, 'R2').lag!);
    const before = lagMs();
    run.act({ op: 'slow', target: 'R2', on: true }).after(500_000);
    expect(lagMs()).toBeGreaterThan(3 * before);
    expect(instanceOf(run, 'R2').load?.lag?.tone).toBe('warn');
  });

  it.each([
    { op: 'isolate', target: 'R2', on: true },
    { op: 'isolate-zone', az: 'C', on: true },
    { op: 'crash', target: 'R2' },
    { op: 'crash', target: 'W' },
  ] as const)('has no lag once no redo can arrive: %j', (act) => {
    const run = withThree();
    expect(loadOf(run, 'R2').lag).toMatch(/\sms behind$/);
    expect(loadOf(run.act(act), 'R2').lag).toBeUndefined();
  });
});
