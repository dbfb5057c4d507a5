import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT, RESTORED_INSTANCE_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { findInstanceView, isUp, runningReplicas } from '../../status/components/nodes.ts';
import { capitalize, formatCount, spellCount } from '../../text/format.ts';
import {
  type ActDefinitions,
  type Action,
  type ActTargetType,
  createAction,
  disabledAction,
  enabledAction,
  notRunningReason,
} from './act-definition.ts';

const ENDPOINT_TARGETS: readonly ActTargetType[] = ['instance', 'endpoint'];

const BURST_SIZE = 20;

/**
 * Returns the action that reads one row from the selected instance. With no instance selected, it
 * uses a replica, or else the writer.
 */
function readAction(view: ClusterView, selected: ActorId | null): Action {
  const title = 'Read a row';
  const selectedInstance = findInstanceView(view, selected);
  if (selectedInstance && !isUp(selectedInstance))
    return disabledAction(title, notRunningReason(view, selectedInstance));
  const instance = selectedInstance ?? runningReplicas(view)[0] ?? view.instances.find(isUp);
  if (!instance) return disabledAction(title, 'No instance is available to read from.');
  const targetName = instance.role === 'writer' ? 'the writer' : instance.id;
  return {
    ...enabledAction(`${title} from ${targetName}`, { op: 'read', target: instance.id }),
    shortTitle: title,
  };
}

function writeAction(view: ClusterView, count: number): Action {
  const title = `Write ${spellCount(count, 'transaction')}`;
  const up = view.instances.some((each) => each.role === 'writer' && isUp(each));
  const reason = up ? null : 'The writer is down.';
  return createAction({ title, act: { op: 'write', count }, reason, shortTitle: 'Write' });
}

/** Returns the name of a request's recipient, to follow the words "sent to". */
function describeRecipient(target: ActorId, nameOf: (actor: ActorId) => string): string {
  if (target === RESTORED_INSTANCE_ID) return 'the restored volume';
  return target === CLUSTER_ENDPOINT || nameOf(target) !== target ? 'the writer' : target;
}

const countLabel = (n: number, noun: string): string => (n > 1 ? formatCount(n, noun) : noun);

export const WORKLOAD_ACTS = {
  write: {
    fields: {
      count: { min: 1, max: 10_000 },
      perSecond: { min: 1, max: 10_000, isOptional: true },
      appliers: { min: 1, max: 4, isOptional: true },
      logMb: { min: 1, max: 10_000, isOptional: true },
    },
    describe: ({ count }) => `${capitalize(spellCount(count, 'write'))} sent`,
    flagText: ({ count }) => countLabel(count, 'write'),
    providers: [
      {
        id: 'write',
        group: 'Workload',
        targets: ['writer'],
        keys: 'W',
        synonyms: ['insert', 'add a row', 'commit'],
        action: (view) => writeAction(view, 1),
      },
      {
        id: 'burst',
        group: 'Workload',
        targets: [],
        keys: 'B',
        synonyms: [],
        action: (view) => writeAction(view, BURST_SIZE),
      },
    ],
  },
  read: {
    fields: { target: ENDPOINT_TARGETS },
    describe: ({ target }, nameOf) => `One read sent to ${describeRecipient(target, nameOf)}`,
    flagText: () => 'read',
    providers: [
      {
        id: 'read',
        group: 'Workload',
        targets: ['instance'],
        keys: 'R',
        synonyms: ['select', 'query'],
        action: readAction,
      },
    ],
  },
  sql: {
    fields: {
      session: { min: 1, max: 1_000_000 },
      endpoint: ENDPOINT_TARGETS,
      statements: 'statements',
      text: 'text',
    },
    describe: ({ endpoint }, nameOf) => `SQL sent to ${describeRecipient(endpoint, nameOf)}`,
    flagText: () => 'SQL',
  },
  'reserve-row': {
    fields: { id: { min: 0, max: 1_000_000 } },
    describe: ({ id }) => `Order ${id} reserved, so that the workload does not change it`,
    flagText: ({ id }) => `order ${id} reserved`,
  },
  records: {
    fields: { groups: 'groups' },
    describe: ({ groups }) => `${capitalize(spellCount(groups.length, 'redo record'))} written`,
    flagText: ({ groups }) => countLabel(groups.length, 'record'),
  },
  workload: {
    fields: { workload: 'workload' },
    describe: ({ workload }) => `Steady workload turned ${workload.on ? 'on' : 'off'}`,
    flagText: ({ workload }) => `workload ${workload.on ? 'on' : 'off'}`,
  },
} satisfies Partial<ActDefinitions>;
