import { expect, it } from 'vitest';
import { chartOf, flattenChartStates } from '../../engine/charts/chart.ts';
import type { AuroraEnvelope, AuroraEvent } from '../aurora-happening.ts';
import { objectStoreMachine } from '../backup/object-store-chart.ts';
import { restoredVolumeMachine } from '../backup/restored-chart.ts';
import { clientMachine } from '../client/client.ts';
import { loadMachine } from '../client/load.ts';
import { isSegment } from '../cluster/cluster.ts';
import { controlMachine } from '../control/control.ts';
import { writerMachine } from '../instance/instance-chart.ts';
import { LIVES } from '../integration/charts-instances.testkit.ts';
import { MEMBERSHIP_SCRIPTS } from '../integration/charts-membership.testkit.ts';
import { SCRIPTS } from '../integration/charts-scripts.testkit.ts';
import { segmentMachine } from '../storage/segment-chart.ts';
import { storageNodeMachine } from '../storage/storage-node-chart.ts';
import { CONTROL, isInstance, LOAD, RESTORED, STORE } from '../volume/topology.ts';
import { type Sender, sendersOf } from './chart-senders.ts';

const MACHINES = [
  writerMachine,
  storageNodeMachine,
  segmentMachine,
  clientMachine,
  controlMachine,
  objectStoreMachine,
  restoredVolumeMachine,
  loadMachine,
];

it('of every event of every chart it is known who sends it', () => {
  const unknown = MACHINES.flatMap((machine) =>
    flattenChartStates(chartOf(machine))
      .flatMap(({ transitions }) => transitions)
      .filter(({ event }) => sendersOf(machine.id, event).length === 0)
      .map(({ event }) => `${machine.id}: ${event}`),
  );
  expect(unknown).toEqual([]);
});

const NAMED: Readonly<Record<string, Sender>> = {
  outside: 'person',
  [CONTROL]: 'control',
  [LOAD]: 'application',
  [STORE]: 'store',
  [RESTORED]: 'restored',
};

function senderOf({ from, to, timer }: AuroraEnvelope): Sender {
  if (timer !== null) return 'clock';
  if (from === to) return 'self';
  if (isSegment(from)) return 'segment';
  if (isInstance(from)) return 'instance';
  return NAMED[from] ?? (/^[ABC]\d/.test(from) ? 'node' : 'client');
}

it('nobody else sends it in runs in which everything happens', () => {
  const strangers = new Set<string>();
  for (const [ms, script] of [...SCRIPTS, ...LIVES, ...MEMBERSHIP_SCRIPTS]) {
    const trial = script();
    trial.watch(({ envelope, accepted }: AuroraEvent) => {
      const machine = trial.kernel.actor(envelope.to)?.machine.id;
      if (machine === undefined || !accepted) return;
      const sender = senderOf(envelope);
      if (!sendersOf(machine, envelope.type).includes(sender))
        strangers.add(`${machine}: ${envelope.type} from ${sender}`);
    });
    trial.to(ms);
  }
  expect([...strangers]).toEqual([]);
});
