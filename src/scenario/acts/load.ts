import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { CLUSTER_ENDPOINT, RESTORED_INSTANCE_ID } from '../../sim/aurora/volume/topology.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { instanceIn, isUp, openReplicas } from '../../status/components/machines.ts';
import { capitalize, formatCount, spellCount } from '../../text/format.ts';
import { type ActKinds, type Aim, can, cannot, type Deed, notUp } from './act-kind.ts';

const ENDPOINT: readonly Aim[] = ['instance', 'endpoint'];

const BURST = 20;

/** One read: at the instance selected, else at a replica, else at the writer. */
function readAt(view: ClusterView, selected: ActorId | null): Deed {
  const title = 'Read a row';
  const selectedInstance = instanceIn(view, selected);
  if (selectedInstance && !isUp(selectedInstance))
    return cannot(title, notUp(view, selectedInstance));
  const instance = selectedInstance ?? openReplicas(view)[0] ?? view.instances.find(isUp);
  if (!instance) return cannot(title, 'No instance is available to read from.');
  const where = instance.role === 'writer' ? 'the writer' : instance.id;
  return { ...can(`${title} from ${where}`, { op: 'read', target: instance.id }), short: title };
}

function writes(view: ClusterView, count: number): Deed {
  const title = `Write ${spellCount(count, 'transaction')}`;
  const up = view.instances.some((each) => each.role === 'writer' && isUp(each));
  const action = up ? can(title, { op: 'write', count }) : cannot(title, 'The writer is down.');
  return { ...action, short: 'Write' };
}

/** The object of "sent to". */
function receiver(target: ActorId, nameOf: (actor: ActorId) => string): string {
  if (target === RESTORED_INSTANCE_ID) return 'the restored volume';
  return target === CLUSTER_ENDPOINT || nameOf(target) !== target ? 'the writer' : target;
}

const counted = (n: number, one: string): string => (n > 1 ? formatCount(n, one) : one);

/** What is asked of the database. */
export const LOAD_ACTS = {
  write: {
    takes: { count: { from: 1, to: 10_000 } },
    done: ({ count }) => `${capitalize(spellCount(count, 'write'))} sent`,
    flag: ({ count }) => counted(count, 'write'),
    offers: [
      {
        id: 'write',
        group: 'Workload',
        to: ['writer'],
        keys: 'W',
        others: ['insert', 'add a row', 'commit'],
        action: (view) => writes(view, 1),
      },
      {
        id: 'burst',
        group: 'Workload',
        to: [],
        keys: 'B',
        others: [],
        action: (view) => writes(view, BURST),
      },
    ],
  },
  read: {
    takes: { target: ENDPOINT },
    done: ({ target }, nameOf) => `One read sent to ${receiver(target, nameOf)}`,
    flag: () => 'read',
    offers: [
      {
        id: 'read',
        group: 'Workload',
        to: ['instance'],
        keys: 'R',
        others: ['select', 'query'],
        action: readAt,
      },
    ],
  },
  sql: {
    takes: {
      session: { from: 1, to: 1_000_000 },
      endpoint: ENDPOINT,
      statements: 'statements',
      text: 'text',
    },
    done: ({ endpoint }, nameOf) => `SQL sent to ${receiver(endpoint, nameOf)}`,
    flag: () => 'SQL',
    alone: () => 'console SQL goes only to Aurora’s instances',
  },
  records: {
    takes: { groups: 'groups' },
    done: ({ groups }) => `${capitalize(spellCount(groups.length, 'redo record'))} written`,
    flag: ({ groups }) => counted(groups.length, 'record'),
    alone: () => 'it accepts statements, not raw redo records',
  },
  workload: {
    takes: { workload: 'workload' },
    done: ({ workload }) => `Steady workload turned ${workload.on ? 'on' : 'off'}`,
    flag: ({ workload }) => `workload ${workload.on ? 'on' : 'off'}`,
  },
} satisfies Partial<ActKinds>;
