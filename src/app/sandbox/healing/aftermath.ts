/** Finds what has come of the latest act. It reads only landmarks, so a skip of any length hides nothing. */
import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import type {
  ActOf,
  ActTable,
  CommandOp,
  CrashOp,
  MessageFaultOp,
  PartitionOp,
  SlowdownOp,
} from '../../../scenario/acts/act-families.ts';
import { interventionsUpTo } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { hostOfSegment, type SegmentId } from '../../../sim/aurora/volume/topology.ts';
import { comparePositions, START_POSITION } from '../../../sim/engine/time.ts';
import type { RunPlayer } from '../../run/run-player.ts';

export interface Aftermath {
  readonly act: Act;
  /** True if the user has since sent a write, a read or SQL, which needs an answer of its own. */
  readonly hasLaterRequest: boolean;
  readonly stopwatch: NonNullable<ClusterModel['elapsed']>;
  /** The segments that have been replaced since the act, by their old and new storage nodes. */
  readonly repairs: readonly { readonly from: string; readonly to: string }[];
  /** True if a repair has begun since the user last did anything. */
  readonly hasBegunRepair: boolean;
  /** The instance that was the writer at the act. */
  readonly writer: string;
  /** The added replicas that have yet to open for the first time, from this act or earlier ones. */
  readonly launching: readonly string[];
  readonly hasRecovered: boolean;
  /** True once a replica has begun to restart as the writer. */
  readonly hasPromoted: boolean;
  /** True if the consequence took time, so that the stopwatch stays after it. */
  readonly isDelayed: boolean;
}

const REQUEST_OPS: readonly Act['op'][] = ['sql', 'reserve-row', 'write', 'read', 'records'];
const IS_DELAYED: ActTable<
  boolean,
  CommandOp | CrashOp | PartitionOp | SlowdownOp | MessageFaultOp | 'control'
> = { restore: true, 'restore-zone': true, corrupt: true, patch: true, 'restore-volume': true };

function nameMoment(act: Act, writer: string): string {
  switch (act.op) {
    case 'crash':
    case 'lose':
      return `${act.target === writer ? 'the writer' : act.target} failed`;
    case 'crash-zone':
      return `AZ ${act.az} failed`;
    case 'restore':
    case 'restore-zone':
      return 'the restart';
    case 'isolate':
    case 'isolate-zone':
    case 'partition':
      return `the partition ${act.on ? 'began' : 'ended'}`;
    case 'promote':
      return 'the failover began';
    case 'add-instance':
      return 'the replica was added';
    default:
      act satisfies ActOf<CommandOp | SlowdownOp | MessageFaultOp | 'control' | 'corrupt'>;
      return 'the last action';
  }
}

/** The view calls an instance new only until it has booted, which is before it has attached. */
function findLaunching(landmarks: readonly AuroraEvent[]): readonly string[] {
  const ids = new Set<string>();
  for (const { envelope, notes } of landmarks) {
    for (const note of notes) if (note.type === 'instance') ids.delete(note.instance);
    if (envelope.type === 'LAUNCH') ids.add(envelope.to);
  }
  return [...ids];
}

const hasBegunRepairSince = (landmarks: readonly AuroraEvent[], at = START_POSITION): boolean =>
  landmarks.some(
    (event) =>
      comparePositions(event, at) > 0 &&
      event.notes.some((note) => note.type === 'membership' && note.step === 'added'),
  );

/** Returns null until the first act that is not a client's request. */
export function readAftermath(player: RunPlayer): Aftermath | null {
  const run = player.run();
  const interventions = interventionsUpTo(run, player.position());
  const latest = interventions.findLast(({ act }) => !REQUEST_OPS.includes(act.op));
  if (!latest) return null;
  const { act, at } = latest;
  const nodeOf = (segment: SegmentId) => hostOfSegment(run.scenario.config, segment);
  const repairs: Aftermath['repairs'][number][] = [];
  let hasStarted = false;
  let hasRecovered = false;
  const landmarks = player.landmarks();
  const notes = landmarks
    .filter((event) => comparePositions(event, at) > 0)
    .flatMap((event) => event.notes);
  for (const note of notes) {
    if (note.type === 'membership' && note.step === 'forward' && note.subject && note.instead)
      repairs.push({ from: nodeOf(note.instead), to: nodeOf(note.subject) });
    else if (note.type === 'instance' && note.state === 'up') hasStarted = true;
    else if (note.type === 'volume-opened') hasRecovered = true;
  }
  const hasPromoted = notes.some((note) => note.type === 'instance' && note.cause === 'promotion');
  const writer = player.writerAt(at);
  const stopwatch = { fromUs: at.timeUs, since: `since ${nameMoment(act, writer)}` };
  const isDelayed = hasRecovered || hasStarted || repairs.length > 0 || IS_DELAYED[act.op] === true;
  const hasLaterRequest = latest !== interventions.at(-1);
  const launching = findLaunching(landmarks);
  return {
    act,
    hasLaterRequest,
    stopwatch,
    repairs,
    hasBegunRepair: hasBegunRepairSince(landmarks, interventions.at(-1)?.at),
    writer,
    launching,
    hasRecovered,
    hasPromoted,
    isDelayed,
  };
}
