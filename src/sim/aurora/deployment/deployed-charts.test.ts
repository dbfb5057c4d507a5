import { describe, expect, it } from 'vitest';
import type { AnyStateMachine } from 'xstate';
import {
  createCompiledDriver,
  createInterpretedDriver,
  startMachine,
} from '../../engine/charts/driver.ts';
import { actorSpecFor } from '../aurora.ts';
import { buildCluster } from '../cluster/cluster.ts';
import { selectOrders } from '../integration/faults.testkit.ts';
import { idleConfig } from '../integration/test-cluster.testkit.ts';
import { deployedCluster, spec } from './deployment.testkit.ts';

const deployed = deployedCluster([spec('A'), spec('B')]).kernel.network.cluster;
const standard = buildCluster(idleConfig());

/** Every transition that a deployment adds or redirects: its actor, state, event and next state. */
const TRANSITIONS: readonly (readonly [string, string, string, string])[] = [
  ...['open', 'recovering'].flatMap((state) => [
    ['W', state, 'SHUT_DOWN', 'down'] as const,
    ['W', state, 'REJOIN', 'restarting'] as const,
  ]),
  ['W', 'open', 'REPLICA_REMOVED', 'open'],
  ['W', 'down', 'REJOIN', 'restarting'],
  ...['open', 'recovering', 'fenced', 'down'].map(
    (state) => ['W', state, 'TERMINATE', 'deleted'] as const,
  ),
  ...['following', 'attaching', 'restarting', 'absent'].map(
    (state) => ['R1', state, 'TERMINATE', 'deleted'] as const,
  ),
  ['R1', 'following', 'REPLAY_DONE', 'following'],
  ['R1', 'deleted', 'QUERY', 'deleted'],
  ['R1', 'deleted', 'STREAM', 'deleted'],
  ...['DEMOTION_DUE', 'REMOVE_INSTANCE', 'SET_TIER'].map(
    (type) => ['control', 'available', type, 'available'] as const,
  ),
  ['load', 'ready', 'REPLICA_REMOVED', 'ready'],
];

const rowsOf = (machine: AnyStateMachine): readonly string[] =>
  Object.entries(machine.states).flatMap(([state, { transitions }]) =>
    [...transitions.values()]
      .flat()
      .map(({ eventType, target }) => `${state} ${eventType} ${target?.[0]?.key ?? state}`),
  );

describe('the state charts of a deployment', () => {
  it('add exactly the expected transitions', () => {
    const added = ['W', 'control', 'load'].flatMap((id) => {
      const usual = rowsOf(actorSpecFor(standard, id).machine);
      return rowsOf(actorSpecFor(deployed, id).machine).filter((row) => !usual.includes(row));
    });
    expect(added.toSorted()).toEqual(TRANSITIONS.map((row) => row.slice(1).join(' ')).toSorted());
  });

  it.each(TRANSITIONS)('%s in state %s handles %s and is then %s', (id, value, type, next) => {
    const { machine, input } = actorSpecFor(deployed, id);
    const { context } = startMachine(machine, input);
    const message = {
      type,
      target: 'R1',
      instance: 'R1',
      tier: 3,
      session: 101,
      statement: selectOrders(1_000),
    };
    const event = { type, message, from: 'control', atUs: 0 };
    const [compiled, interpreted] = [createCompiledDriver(), createInterpretedDriver()].map(
      (drive) => {
        const { accepted, snapshot, effects } = drive(
          machine,
          machine.resolveState({ value, context }),
          context,
          event,
        );
        return { accepted, state: snapshot.value, effects };
      },
    );
    expect(compiled).toMatchObject({ accepted: true, state: next });
    expect(compiled).toEqual(interpreted);
  });
});
