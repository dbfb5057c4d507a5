/**
 * The registry of acts. An `Act` is a fault or a user command, expressed as data. Each kind of act
 * has one `ActDefinition` (`act-definition.ts`), which gives its fields, its descriptions and the
 * UI actions that create it.
 *
 * The definitions are grouped into `workload.ts`, `power.ts`, `network.ts`, `deployment.ts` and
 * `volume.ts`. `preconditions.ts` explains why an act would have no effect. The simulator, not this folder,
 * implements what each act does.
 */

import type { Act } from '../../sim/aurora/intervention.ts';
import { actorDisplayName } from '../../sim/aurora/narration/actor-name.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { formatClockTime } from '../../text/time.ts';
import type {
  ActDefinition,
  ActDefinitions,
  ActFieldSpec,
  ActionProvider,
  ActionTargetKind,
} from './act-definition.ts';
import { DEPLOYMENT_ACTS } from './deployment.ts';
import { NETWORK_ACTS } from './network.ts';
import { POWER_ACTS } from './power.ts';
import { VOLUME_ACTS } from './volume.ts';
import { WORKLOAD_ACTS } from './workload.ts';

/** Every kind of act, in menu order, with the most commonly used first. */
const ACT_DEFINITIONS: ActDefinitions = {
  ...WORKLOAD_ACTS,
  ...POWER_ACTS,
  ...NETWORK_ACTS,
  ...DEPLOYMENT_ACTS,
  ...VOLUME_ACTS,
};

export const ACT_OPS: readonly string[] = Object.keys(ACT_DEFINITIONS);

export const isActOp = (op: unknown): op is Act['op'] =>
  typeof op === 'string' && ACT_OPS.includes(op);

/**
 * Returns the types of an act's fields other than `op`, in the order in which links encode them.
 */
export const actFieldSpecs = (op: Act['op']): Readonly<Record<string, ActFieldSpec>> =>
  ACT_DEFINITIONS[op].fields;

/** The providers of all actions that the UI offers, in menu order. */
export const ACTION_PROVIDERS: readonly ActionProvider[] = Object.values(ACT_DEFINITIONS).flatMap(
  ({ providers = [] }) => providers,
);

/** Returns the actions for the entity `id`, from every provider that targets one of `kinds`. */
export const actionsFor = (view: ClusterView, id: string, kinds: readonly ActionTargetKind[]) =>
  ACTION_PROVIDERS.flatMap((provider) => {
    const action =
      kinds.some((kind) => provider.targets.includes(kind)) && provider.action(view, id);
    return action ? { provider, action } : [];
  });

/**
 * Returns an act's definition. The cast is safe as long as the definition's methods are called only
 * with that act.
 */
const definitionOf = ({ op }: Act) => ACT_DEFINITIONS[op] as ActDefinition<Act>;

/**
 * Describes an act and its time, such as "B2 killed at 12.850 ms", for toasts and
 * branch names. `writer` is the instance that was the writer at that time.
 */
export const describeActWithTime = (act: Act, atUs: Micros, writer: ActorId): string =>
  `${describeAct(act, writer)} at ${formatClockTime(atUs)}`;

/** Describes an act without its time, such as "B2 killed". */
export const describeAct = (act: Act, writer: ActorId): string =>
  definitionOf(act).describe(act, (id) => actorDisplayName(id, writer));

/** Returns a label of two or three words for an act's flag on a counterexample's timeline. */
export const timelineFlagText = (act: Act): string => definitionOf(act).flagText(act);

/** True if the act injects a fault, as opposed to a repair or a request. */
export const isFault = (act: Act): boolean => definitionOf(act).isFault?.(act) ?? false;
