import type { Act } from '../../sim/aurora/intervention.ts';
import type { ClusterView, InstanceView } from '../../sim/aurora/view/view.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { type NodeOrInstanceView, nodeStatus } from '../../status/components/nodes.ts';
import type { ActOf, CommandOp } from './act-families.ts';
import { currentDisplayName } from './current-name.ts';

/**
 * The kinds of entity that an act's target can name. `'nullable'` means that the target may also be
 * null.
 */
export type ActTargetType = 'host' | 'instance' | 'segment' | 'zone' | 'endpoint' | 'nullable';

/**
 * The type of an act's field: the name of an entity of one of the listed kinds, a bounded integer,
 * or one of the named types.
 */
export type ActFieldSpec =
  | readonly ActTargetType[]
  | { readonly min: number; readonly max: number; readonly isOptional?: true }
  | 'zone'
  | 'optional size'
  | 'optional flag'
  | 'boolean'
  | 'names'
  | 'groups'
  | 'reason'
  | 'statements'
  | 'text'
  | 'workload';

export const isOptionalField = (spec: ActFieldSpec): boolean =>
  typeof spec === 'string' ? spec.startsWith('optional ') : 'isOptional' in spec;

/**
 * An action offered in the UI. If it is enabled, `act` is the act to apply. If it is disabled,
 * `act` is null and `reason` explains why.
 */
export interface Action {
  readonly title: string;
  /** A shorter title, for places where the target is already named. */
  readonly shortTitle?: string;
  /** A one-sentence explanation, if the title alone is not enough. */
  readonly description?: string;
  readonly act: Act | null;
  readonly reason: string | null;
  /** For a toggle, true if it is currently on. */
  readonly on: boolean;
}

/**
 * The kinds of target for which the UI can offer an action: a kind of entity, an instance's role,
 * or a named service.
 */
export type ActionTargetKind =
  ('node' | 'segment' | 'zone' | 'group' | 'control' | 'S3') | ('instance' | InstanceView['role']);

/**
 * Creates an `Action` for menus, the inspector and the command palette, optionally with a keyboard
 * shortcut.
 */
export type ActionProvider = {
  readonly id: string;
  readonly group: 'Workload' | 'Fault' | 'Change';
  readonly targets: readonly ActionTargetKind[];
} & (ProviderWithShortcut | ProviderWithoutShortcut);

/**
 * A provider that is also a global command. It receives the ID of the selected entity, or null if
 * nothing is selected.
 */
interface ProviderWithShortcut {
  readonly keys: string;
  /** Alternative search terms for the command. */
  readonly synonyms: readonly string[];
  action(view: ClusterView, id: string | null): Action;
}

interface ProviderWithoutShortcut {
  readonly keys?: undefined;
  /** Returns null if the action does not apply to the entity. */
  action(view: ClusterView, id: string): Action | null;
}

/**
 * The single definition of one kind of act. Links, validation, menus, shortcuts, the command
 * palette and timeline flags are all derived from it.
 */
export interface ActDefinition<A extends Act> {
  /** The act's fields, in the order in which links encode them. */
  readonly fields: { readonly [F in Exclude<keyof A, 'op'>]: ActFieldSpec };
  /** Describes the act in the past tense, such as "B2 killed". */
  describe(act: A, nameOf: (actor: ActorId) => string): string;
  /** Returns a label of two or three words for the act's flag on the timeline. */
  flagText(act: A): string;
  /** True if the act injects a fault, as opposed to a repair or a request. Defaults to false. */
  isFault?(act: A): boolean;
  readonly providers?: readonly ActionProvider[];
}

/** Only a command may leave out whether it is a fault. */
type RequiredTraits<O> = O extends CommandOp ? never : 'isFault';

/** Maps every `op` to its definition. Each file of definitions provides a subset. */
export type ActDefinitions = {
  readonly [O in Act['op']]: ActDefinition<ActOf<O>> &
    Required<Pick<ActDefinition<ActOf<O>>, RequiredTraits<O>>>;
};

export const notRunningReason = (view: ClusterView, node: NodeOrInstanceView): string =>
  `${currentDisplayName(view, node.id)} is ${nodeStatus(node).label}.`;

export const enabledAction = (title: string, act: Act, on = false): Action =>
  createAction({ title, act, on });

export const disabledAction = (title: string, reason: string, on = false): Action =>
  createAction({ title, act: null, reason, on });

/** Returns an action that is enabled unless `reason` says why it cannot be applied. */
export const createAction = ({
  act,
  reason = null,
  on = false,
  ...text
}: Partial<Action> & Pick<Action, 'title' | 'act'>): Action => ({
  ...text,
  act: reason === null ? act : null,
  reason,
  on,
});

export const NODE_OR_INSTANCE: readonly ActTargetType[] = ['host', 'instance'];

export const NO_SELECTION_MESSAGE = 'Select a storage node or an instance first.';
export const NO_ZONE_SELECTED_MESSAGE = 'Select an Availability Zone, or a node in one, first.';
