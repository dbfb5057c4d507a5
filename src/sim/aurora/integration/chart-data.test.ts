import { describe, expect, it } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import {
  activeStatePaths,
  type Chart,
  chartOf,
  flattenChartStates,
} from '../../engine/charts/chart.ts';
import { startMachine } from '../../engine/charts/driver.ts';
import { actorSpecFor } from '../aurora.ts';
import { objectStoreMachine } from '../backup/object-store-chart.ts';
import { restoredVolumeMachine } from '../backup/restored-chart.ts';
import { clientMachine } from '../client/client.ts';
import { loadGeneratorMachine } from '../client/load-generator.ts';
import { buildCluster } from '../cluster/cluster.ts';
import { controlMachine } from '../control/control.ts';
import {
  replicaMachine,
  unlaunchedInstanceMachine,
  writerMachine,
} from '../instance/instance-chart.ts';
import { addedSegmentMachine, segmentMachine } from '../storage/segment-chart.ts';
import { storageNodeMachine } from '../storage/storage-node-chart.ts';
import { testConfig } from './test-cluster.testkit.ts';

const MACHINES: readonly AnyStateMachine[] = [
  writerMachine,
  replicaMachine,
  unlaunchedInstanceMachine,
  storageNodeMachine,
  segmentMachine,
  addedSegmentMachine,
  clientMachine,
  controlMachine,
  objectStoreMachine,
  restoredVolumeMachine,
  loadGeneratorMachine,
];

interface StateConfig {
  readonly initial?: string;
  readonly type?: string;
  readonly states?: Readonly<Record<string, StateConfig>>;
  readonly on?: Readonly<Record<string, unknown>>;
}

const joinPath = (outer: string, name: string): string =>
  outer === '' ? name : `${outer}.${name}`;

/**
 * Resolves a transition target to a full state path. The target is either a sibling's name or an
 * absolute `#machine.path`.
 */
function resolveTarget(target: string, path: string): string {
  if (target.startsWith('#')) return target.slice(target.indexOf('.') + 1);
  return joinPath(path.split('.').slice(0, -1).join('.'), target);
}

/** Lists every state and transition in a machine's configuration. */
function rowsFromConfig(node: StateConfig, path = ''): readonly string[] {
  const transitionRows = Object.entries(node.on ?? {}).flatMap(([event, transitions]) =>
    [transitions].flat().map((transition) => {
      const { target, guard } = transition as { target?: string; guard?: unknown };
      const to = target === undefined ? 'stays' : resolveTarget(target, path);
      return `${path}: ${event} ${to}${guard === undefined ? '' : ' if'}`;
    }),
  );
  const inner = Object.entries(node.states ?? {}).flatMap(([name, state]) => [
    `${joinPath(path, name)} ${state.type ?? (state.states ? 'nested' : 'simple')} ${state.initial ?? '-'}`,
    ...rowsFromConfig(state, joinPath(path, name)),
  ]);
  return [...transitionRows, ...inner];
}

const rowsFromChart = (chart: Chart): readonly string[] =>
  flattenChartStates(chart).flatMap(({ path, kind, initial, transitions }) => [
    `${path} ${kind} ${initial ?? '-'}`,
    ...transitions.map(
      ({ event, to, guarded }) => `${path}: ${event} ${to ?? 'stays'}${guarded ? ' if' : ''}`,
    ),
  ]);

describe('chartOf', () => {
  for (const machine of MACHINES)
    it(`includes every state and transition of ${machine.id}, starting in ${machine.config.initial}`, () => {
      const chart = chartOf(machine);
      expect([...rowsFromChart(chart)].toSorted()).toEqual(
        [...rowsFromConfig(machine.config as StateConfig)].toSorted(),
      );
      expect(chart.root.initial).toBe(machine.config.initial);
    });

  it('has no transition to an unknown state', () => {
    const unknownTargets = (chart: Chart): readonly (string | null)[] => {
      const states = flattenChartStates(chart);
      const known = [null, ...states.map(({ path }) => path)];
      return states
        .flatMap(({ transitions }) => transitions.map(({ to }) => to))
        .filter((to) => !known.includes(to));
    };
    expect(MACHINES.map(chartOf).flatMap(unknownTargets)).toEqual([]);
  });

  it('is cached per machine', () => {
    expect(chartOf(segmentMachine)).toBe(chartOf(segmentMachine));
  });

  it('lists the active states of an actor in each parallel region', () => {
    const { machine, input } = actorSpecFor(buildCluster(testConfig()), 'A1');
    expect(activeStatePaths(startMachine(machine, input).snapshot.value)).toEqual([
      'up',
      'up.speed',
      'up.speed.normal',
      'up.link',
      'up.link.connected',
    ]);
  });
});
