import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type NodeOrInstanceView, nodeStatus } from '../../status/components/nodes.ts';
import { isControlPlaneUp } from '../../status/components/services.ts';
import { currentDisplayName } from './current-name.ts';

/** What a name may be the name of. `anybody`: it may be left open, as null. */
export type ActTargetType = 'host' | 'instance' | 'segment' | 'zone' | 'endpoint' | 'anybody';

/** What a field holds: the name of one of these, a whole number within bounds, or what it is called itself. */
export type ActFieldSpec =
  | readonly ActTargetType[]
  | { readonly min: number; readonly max: number }
  | 'zone'
  | 'switch'
  | 'machines'
  | 'groups'
  | 'reason'
  | 'statements'
  | 'text'
  | 'workload';

/** What can be done to something now: its name, and the act, or a sentence saying why not. */
export interface Action {
  readonly title: string;
  /** The same in two words, where the thing itself is named beside it. */
  readonly shortTitle?: string;
  /** What it does, in a sentence, where its name does not say it all. */
  readonly description?: string;
  readonly act: Act | null;
  readonly reason: string | null;
  /** For things that are on or off: whether it is on. */
  readonly on: boolean;
}

/** What an act can be done to: a kind of thing, the part that an instance plays, or a service by its name. */
export type ActionTargetKind =
  | ('node' | 'segment' | 'zone' | 'group' | 'control' | 'S3')
  | ('instance' | InstanceView['role']);

/** How an act is offered, wherever acts are: menus, the inspector, the palette, and with a key everywhere. */
export type ActionProvider = {
  readonly id: string;
  readonly group: 'Workload' | 'Fault' | 'Change';
  readonly targets: readonly ActionTargetKind[];
} & (ProviderWithShortcut | ProviderWithoutShortcut);

/** A command, too: for whatever is selected, or for nothing. */
interface ProviderWithShortcut {
  readonly keys: string;
  /** What people call it who do not know its name. */
  readonly synonyms: readonly string[];
  action(view: ClusterView, id: string | null): Action;
}

interface ProviderWithoutShortcut {
  readonly keys?: undefined;
  /** Null where there is nothing that it could be done to. */
  action(view: ClusterView, id: string): Action | null;
}

/** A kind of act, told once: links, checks, menus, keys, the palette, flags and sentences read this. */
export interface ActDefinition<A extends Act> {
  /** Its fields, in the order in which links list them. */
  readonly fields: { readonly [F in Exclude<keyof A, 'op'>]: ActFieldSpec };
  /** What was done: "B2 killed". */
  describe(act: A, nameOf: (actor: ActorId) => string): string;
  /** Two or three words beside its flag on the timeline. */
  flagText(act: A): string;
  /** Whether it breaks something, and does not mend it or ask for it. */
  isFault?(act: A): boolean;
  /** Why the mirrored database has nothing of the kind, in words that follow a colon. */
  whyNoCounterpart?(act: A): string;
  readonly providers?: readonly ActionProvider[];
}

/** Acts of some kinds; all of them together have to be complete. */
export type ActDefinitions = {
  readonly [O in Act['op']]: ActDefinition<Extract<Act, { readonly op: O }>>;
};

/** Why nothing can be done to a machine that does not run. */
export const notRunningReason = (view: ClusterView, node: NodeOrInstanceView): string =>
  `${currentDisplayName(view, node.id)} is ${nodeStatus(node).label}.`;

export const enabledAction = (title: string, act: Act, on = false): Action => ({
  title,
  act,
  on,
  reason: null,
});

export const disabledAction = (title: string, reason: string, on = false): Action => ({
  title,
  reason,
  on,
  act: null,
});

/** A deed that may have to wait for something: then it says so. */
export const disableIfBlocked = (reason: string | null, action: Action): Action =>
  reason === null ? action : { ...action, reason, act: null };

/** Whatever the control plane decides waits for it. */
export const controlPlaneDownReason = (view: ClusterView): string | null =>
  isControlPlaneUp(view) ? null : 'This needs the control plane, which is down.';

/** Storage nodes and instances. */
export const NODE_OR_INSTANCE: readonly ActTargetType[] = ['host', 'instance'];

export const NO_SELECTION_MESSAGE = 'Select a storage node or an instance first.';
export const NO_ZONE_SELECTED_MESSAGE = 'Select an Availability Zone, or a node in one, first.';
