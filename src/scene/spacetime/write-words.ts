import type { LocalEvent, SentMessage } from '../../history/messages/message.ts';
import { capital, nth, numbered } from '../../things/words.ts';
import { durationText } from '../drawing/amount-words.ts';
import type { Micros } from '../drawing/view-types.ts';
import { isRoutine } from './emphasis.ts';
import { actorWords, kindWords } from './message-words.ts';
import type { FollowedWrite, SpacetimePlan } from './seen.ts';

/** What the diagram says first: of its write, else of what is chosen, else of the last thing out of the ordinary. */
export function diagramWords(plan: SpacetimePlan): string {
  const { write, chosen, events, messages, telling } = plan;
  if (write) return writeWords(write);
  const mark = chosen ?? events.findLast(({ event }) => !isRoutine(event))?.event;
  if (mark) return markWords(plan, mark);
  if (telling.stirs.length === 0) return 'Nothing has happened yet.';
  const count = messages.length;
  return `${capital(numbered(count))} ${count === 1 ? 'message' : 'messages'} here, and no commit of these copies.`;
}

function markWords({ view, lanes }: SpacetimePlan, mark: LocalEvent | SentMessage): string {
  const who = (actor: string): string => {
    const lane = lanes.of(actor);
    if (actor === 'W') return 'the writer';
    return lane?.kind === 'member' ? lane.name : actorWords(view, actor);
  };
  if ('deed' in mark) return capital(`${who(mark.actor)} ${mark.says}.`);
  return `${kindWords(mark.kind)} from ${who(mark.from)} to ${who(mark.to)}.`;
}

const answers = (count: number): string =>
  `${numbered(count)} ${count === 1 ? 'answer' : 'answers'}`;

function writeWords({ commit, trips }: FollowedWrite): string {
  const { quorumUs, durableUs, brokenUs, acks } = commit;
  if (brokenUs !== null) return 'Its writer stopped before the write was safe.';
  if (quorumUs === null && durableUs === null)
    return `The write waits: ${answers(acks.length)} so far.`;
  const deciding = acks.findIndex(({ seals }) => seals);
  const count = deciding + 1 || acks.filter(({ atUs }) => atUs <= (quorumUs ?? atUs)).length;
  if (durableUs === null) return `With ${answers(count)} in, it waits for earlier writes.`;
  if (durableUs !== quorumUs)
    return `With ${answers(count)} in, it was safe once earlier writes were.`;
  if (deciding < 0) return `It is safe with ${answers(count)}.`;
  return `The ${nth(count)} answer made it safe.${restWords({ commit, trips }, count)}`;
}

/** What became of the answers that were not among so many. */
function restWords(
  { commit, trips }: Pick<FollowedWrite, 'commit' | 'trips'>,
  count: number,
): string {
  const late = trips.filter(({ part }) => part === 'late');
  // A copy with a gap answers too, but not for this record.
  const early = late.filter(
    ({ back }) => back?.lost === null && back.dueUs < (commit.quorumUs ?? 0),
  );
  if (early.length > 0)
    return ` ${capital(numbered(early.length))} more came, but could not count.`;
  if (late.length === 0) return '';
  if (commit.acks.length === count + late.length)
    return ` ${capital(numbered(late.length))} came too late to matter.`;
  return ` Nobody waits for the other${late.length === 1 ? '' : ` ${numbered(late.length)}`}.`;
}

/** Where the time of a safe write went, along the trip that decided; together it is the whole wait. */
export function waitParts({
  commit,
  trips,
}: FollowedWrite): readonly (readonly [string, Micros])[] {
  const { there, back } = trips.find(({ part }) => part === 'decides') ?? {};
  if (!there || !back || there.lost !== null || commit.durableUs === null) return [];
  const parts = [
    ['Until it left', there.sentUs - commit.closedUs],
    ['On the way', there.dueUs - there.sentUs],
    ['On disk', back.sentUs - there.dueUs],
    ['And back', back.dueUs - back.sentUs],
    ['For earlier writes', commit.durableUs - back.dueUs],
  ] as const;
  return parts.filter(([, us]) => us > 0);
}

/** How a write stands, in a few words. */
export function stateWords({ commit }: FollowedWrite): string {
  const { durableUs, brokenUs, closedUs } = commit;
  if (durableUs !== null) return `safe after ${durationText(durableUs - closedUs)}`;
  return brokenUs === null ? 'not safe yet' : 'left by its writer';
}
