import './load-action-modules.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { formatClockTime } from '../../sim/aurora/narration/clock-text.ts';
import { actorDisplayName } from '../../sim/aurora/narration/name-in.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import type { Micros } from '../../sim/engine/time.ts';
import type { ActKind, ActKinds, Field, Offer } from './act-kind.ts';
import { LOAD_ACTS } from './load.ts';
import { NETWORK_ACTS } from './network.ts';
import { POWER_ACTS } from './power.ts';
import { VOLUME_ACTS } from './volume.ts';

/** Every kind of act, in the order in which menus offer them: the most wanted first. */
const ACTS: ActKinds = { ...LOAD_ACTS, ...POWER_ACTS, ...NETWORK_ACTS, ...VOLUME_ACTS };

export const OPS: readonly string[] = Object.keys(ACTS);

/** Whether something names an act. */
export const isOp = (op: unknown): op is Act['op'] => typeof op === 'string' && OPS.includes(op);

/** What an act takes: its fields without `op`, in the order in which links list them. */
export const takesOf = (op: Act['op']): Readonly<Record<string, Field>> => ACTS[op].takes;

/** What is offered, wherever acts are. */
export const OFFERS: readonly Offer[] = Object.values(ACTS).flatMap(({ offers = [] }) => offers);

/** The kind of an act, to be asked about just that act. */
const kindOf = ({ op }: Act) => ACTS[op] as ActKind<Act>;

/**
 * What was done and when: "B2 killed at 12.850 ms". Toasts, flags and branch names say it. `writer` is who
 * was the writer then.
 */
export const actDone = (act: Act, atUs: Micros, writer: ActorId): string =>
  `${actDescription(act, writer)} at ${formatClockTime(atUs)}`;

/** The same without the time: "B2 killed". */
export const actDescription = (act: Act, writer: ActorId): string =>
  kindOf(act).done(act, (id) => actorDisplayName(id, writer));

/** Two or three words beside the flag of an act; the tooltip of the track tells when. */
export const flagText = (act: Act): string => kindOf(act).flag(act);

/** Whether something was broken, and not mended or asked for. */
export const isFault = (act: Act): boolean => kindOf(act).breaks?.(act) ?? false;

/** Why an act has no counterpart on the mirrored database, in words that follow a colon. */
export const whyNoCounterpart = (act: Act): string =>
  kindOf(act).alone?.(act) ?? 'its volumes have a fixed size and are never repaired';
