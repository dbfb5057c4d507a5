import type { ClusterView, InstanceView } from '../protocol/view/view.ts';
import { instanceIn, isOff, isStarting, isWriting } from '../things/machines.ts';
import { isControlUp } from '../things/services.ts';
import { capital, nth } from '../things/words.ts';
import { outageOf, zoneIn } from '../things/zones.ts';
import type { Situation, Standing } from './contract.ts';
import { heirIn } from './heir.ts';
import {
  bringBack,
  CONTROL_BACK,
  called,
  type Help,
  mendLinks,
  reconnect,
  restoreZone,
} from './help.ts';
import { rescue } from './mending.ts';
import { canRead, reached } from './reach.ts';
import { filledPercent } from './repair.ts';
import { inGroup, more, startingIn, startWords } from './tell-copies.ts';
import { tellPatch } from './tell-patch.ts';

const halted = (
  says: string,
  why: string,
  awaits: boolean,
  deed: Help | null = null,
): Situation => ({ says, why, awaits, deed, isHalted: true });

const FAIL_OVER: Help = {
  words: 'Fail over',
  act: { op: 'promote', target: null },
  target: 'control',
};

const nameOf = (id: string): string => capital(called(id));

/** Whether somebody has yet to answer who can, or the next step needs no more than have. */
function goesOn({ view }: Standing, opens: InstanceView): boolean {
  const { recovery } = opens;
  if (!recovery || recovery.phase === 'claiming') return true;
  if (recovery.phase === 'polling' && view.groups.every((group) => canRead(view, group, opens)))
    return true;
  return recovery.groups.some(({ id, answered }) => {
    const group = view.groups[id];
    return group && reached(view, group, opens).some((copy) => !answered.includes(copy.id));
  });
}

/** Somebody opens the volume. */
function tellOpening(standing: Standing, opens: InstanceView): Situation {
  const { view, group, lack, detection } = standing;
  const who = nameOf(opens.id);
  if (opens.isolated)
    return halted(
      `${who} takes over, but is cut off.`,
      'Somebody else is asked once that has lasted.',
      detection.on,
      reconnect(opens.id),
    );
  if (lack === 0) {
    // Copies that lack something have it from each other.
    const mends = view.hosts.some(({ cutFrom }) => cutFrom.length > 0) ? mendLinks(view) : null;
    const why = 'It asks the copies where the log ends.';
    return halted(`${who} takes over.`, why, mends === null, mends);
  }
  const starting = startingIn(view);
  if (starting.length > 0)
    return halted(
      `${who} cannot open yet: ${startWords(starting)}.`,
      'It has too few copies until then.',
      true,
    );
  const which = inGroup(view, group);
  const { deed, awaits } = rescue(standing);
  const comes = awaits || goesOn(standing, opens);
  if (!canRead(view, group, opens)) {
    const says = `${who} cannot open yet: it needs ${more(lack)}${which}.`;
    return halted(says, 'Too few can tell where the log ends.', comes, deed);
  }
  const percent = filledPercent(view, group);
  const cause = percent === null ? 'no write quorum' : 'repair is under way';
  // Short enough for two lines on a phone, also while a membership change combines several quorums.
  const missing =
    lack === 1 && 'k' in group.write
      ? `a ${nth(group.write.k)} copy has to confirm the cut`
      : cause;
  const says = `${who} cannot open yet: ${missing}${which}.`;
  const why =
    percent === null
      ? 'Enough can tell where the log ends.'
      : `Repair is rebuilding a segment: ${percent} % copied.`;
  return halted(says, why, comes, deed);
}

/** What makes an instance serve that is to write, or whoever else is dead; null where another has to be asked. */
function revival(view: ClusterView, next: InstanceView | undefined): Help | null {
  if (next?.isolated) return reconnect(next.id);
  const dead = next && isOff(next) ? next : view.instances.find(isOff);
  if (!dead) return null;
  const az = outageOf(view, dead.id);
  return az ? restoreZone(az) : bringBack(dead.id);
}

/** No instance is alive, and the control plane cannot create one, because the zone for that is unavailable. */
function blockedFailover(view: ClusterView, next: InstanceView | undefined): Situation | null {
  const home = zoneIn(view, instanceIn(view, 'W')?.az ?? null);
  if (!home?.unavailable || heirIn(view)) return null;
  const az = view.zones.find((zone) => !zone.unavailable && !zone.isFull)?.az;
  const create: Help | undefined = az && {
    words: `Create an instance in AZ ${az}`,
    act: { op: 'add-instance', az },
    target: 'control',
  };
  return halted(
    `No writer: Availability Zone ${home.az} is ${home.unavailable === 'outage' ? 'down' : 'partitioned'}.`,
    'There is no replica to promote.',
    false,
    create ?? revival(view, next),
  );
}

/** True for an instance that is being created: one that the user added, or W2 or a later one in its first epoch. */
const isMade = ({ control }: ClusterView, { id, epoch }: InstanceView): boolean =>
  (/^W\d/.test(id) && epoch === 1) || (control.launching?.includes(id) ?? false);

/** Nobody writes, and nobody opens the volume yet. */
function tellSilence(standing: Standing): Situation {
  const { view, detection, lack } = standing;
  const { control, endpoint } = view;
  const next = instanceIn(view, control.failover?.target ?? endpoint.writer);
  const missing = lack > 0 ? rescue(standing).deed : null;
  if (next && isStarting(next)) {
    const why = isMade(view, next)
      ? 'Nobody else is left, and a new machine takes much longer than a replica.'
      : 'Then it asks the copies where the log ends.';
    return halted(`${nameOf(next.id)} starts.`, why, true, missing);
  }
  const blocked = blockedFailover(view, next);
  if (blocked) return blocked;
  const heir = heirIn(view);
  const seconds = detection.instanceUs / 1_000_000;
  if (detection.on && heir)
    return halted(
      `Nobody writes. ${heir.id} will take over.`,
      `It takes ${seconds} seconds of silence: until then it could be a slow network.`,
      true,
      // It could not open with too few copies.
      missing,
    );
  const why = 'The copies keep everything until somebody opens them again.';
  return halted('Nobody is left to write.', why, detection.on, revival(view, next) ?? FAIL_OVER);
}

/** Whether an instance that restarts has all it needs to open the volume again. */
const isUnhindered = ({ view, lack }: Standing, { isolated }: InstanceView): boolean =>
  lack === 0 && !isolated && !view.control.failover;

/** Somebody opens the volume, or will; null while there is a writer. */
export function tellWriter(standing: Standing): Situation | null {
  const { view, asker } = standing;
  const { control, endpoint } = view;
  const isThere = asker !== undefined && isWriting(asker);
  const isKnown = asker?.id === endpoint.writer && control.failover?.phase !== 'reconnecting';
  if (isThere && (isKnown || isControlUp(view))) return null;
  if (!isControlUp(view)) {
    const who = isThere ? `Clients cannot find ${nameOf(asker.id)}` : 'Nobody can take over';
    const why = 'It decides who writes, and tells the clients.';
    return halted(`${who}: the control plane is down.`, why, false, CONTROL_BACK);
  }
  if (asker?.patching && isUnhindered(standing, asker)) return tellPatch(asker);
  return asker?.state === 'recovering' ? tellOpening(standing, asker) : tellSilence(standing);
}
