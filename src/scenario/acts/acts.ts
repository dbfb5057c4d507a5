import './load-rules.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { actorDisplayName } from '../../sim/aurora/narration/actor-name.ts';
import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type {
  ActDefinition,
  ActDefinitions,
  ActFieldSpec,
  ActionProvider,
} from './act-definition.ts';
import { NETWORK_ACTS } from './network.ts';
import { POWER_ACTS } from './power.ts';
import { VOLUME_ACTS } from './volume.ts';
import { WORKLOAD_ACTS } from './workload.ts';

/** Every kind of act, in the order in which menus offer them: the most wanted first. */
const ACT_DEFINITIONS: ActDefinitions = {
  ...WORKLOAD_ACTS,
  ...POWER_ACTS,
  ...NETWORK_ACTS,
  ...VOLUME_ACTS,
};

export const ACT_OPS: readonly string[] = Object.keys(ACT_DEFINITIONS);

/** Whether something names an act. */
export const isActOp = (op: unknown): op is Act['op'] =>
  typeof op === 'string' && ACT_OPS.includes(op);

/** What an act takes: its fields without `op`, in the order in which links list them. */
export const actFieldSpecs = (op: Act['op']): Readonly<Record<string, ActFieldSpec>> =>
  ACT_DEFINITIONS[op].fields;

/** What is offered, wherever acts are. */
export const ACTION_PROVIDERS: readonly ActionProvider[] = Object.values(ACT_DEFINITIONS).flatMap(
  ({ providers = [] }) => providers,
);

/** The kind of an act, to be asked about just that act. */
const definitionOf = ({ op }: Act) => ACT_DEFINITIONS[op] as ActDefinition<Act>;

/**
 * What was done and when: "B2 killed at 12.850 ms". Toasts, flags and branch names say it. `writer` is who
 * was the writer then.
 */
export const describeActWithTime = (act: Act, atUs: Micros, writer: ActorId): string =>
  `${describeAct(act, writer)} at ${formatClockTime(atUs)}`;

/** The same without the time: "B2 killed". */
export const describeAct = (act: Act, writer: ActorId): string =>
  definitionOf(act).describe(act, (id) => actorDisplayName(id, writer));

/** Two or three words beside the flag of an act; the tooltip of the track tells when. */
export const timelineFlagText = (act: Act): string => definitionOf(act).flagText(act);

/** Whether something was broken, and not mended or asked for. */
export const isFault = (act: Act): boolean => definitionOf(act).isFault?.(act) ?? false;

/** Why an act has no counterpart on the mirrored database, in words that follow a colon. */
export const whyNoMysqlCounterpart = (act: Act): string =>
  definitionOf(act).whyNoCounterpart?.(act) ??
  'its volumes have a fixed size and are never repaired';
