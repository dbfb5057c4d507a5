import { sort } from 'd3-array';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { MAX_FEW_INSTANCES } from '../../../status/components/nodes.ts';
import { capitalize } from '../../../text/format.ts';
import type { IndexedWrite } from '../../writes/indexed-write.ts';
import { fateOf } from '../../writes/write-fate.ts';
import { causalConeOf } from '../messages/causal-cone.ts';
import { traceFollowedWrite } from '../messages/followed-write.ts';
import type { SentMessage } from '../messages/message.ts';
import type { ActivePeriod, MessageRecord } from '../messages/message-history.ts';
import { CopyTally } from './copy-tally.ts';
import type { Excerpt, LaneNote, ShownCopy } from './excerpt.ts';
import { MessagePicker } from './message-picker.ts';
import {
  copyNotes,
  describeCopies,
  describeRead,
  describeWord,
  describeWrite,
  statementNotes,
  stateNotes,
  stopNotes,
} from './notes.ts';
import {
  hasExcerpt,
  latestWordEntry,
  type Replay,
  replay,
  type Scope,
  sqlOf,
  targetsOf,
} from './scope.ts';
import { findSubject, type Subject, showsNextWrite } from './subject.ts';

/** A shorter pause, such as a disk write, is drawn to scale. */
const MIN_GAP_US = millis(1);
/** Among many nodes, a fault may touch no write. Up to this many of its nodes get a lane even so. */
const MAX_OTHER_NODES = 3;

/** Returns the earliest time since which one of the copies' nodes has been in trouble at `us`. */
function troubleStartUs({ account }: Scope, copies: readonly ShownCopy[], us: Micros): Micros {
  const nodes = account.machines.filter(({ id }) => copies.some(({ host }) => host === id));
  const ends = nodes.map(
    ({ spans }) =>
      spans.findLast(({ status, fromUs }) => status.name === 'healthy' && fromUs < us)?.toUs ?? 0,
  );
  return Math.min(us, ...ends);
}

function shownCopies(
  scope: Scope,
  { hosts }: ClusterView,
  members: readonly ShownCopy[],
): readonly ShownCopy[] {
  const targets = targetsOf(scope.entry);
  const others = hosts
    .filter(({ id }) => targets.includes(id) && !members.some(({ host }) => host === id))
    .slice(0, scope.entry.action ? MAX_OTHER_NODES : 0)
    .map(({ id, az }) => ({ id, host: id, az, slot: '' }));
  return [...new Map([...members, ...others].map((each) => [each.id, each])).values()];
}

function mergePeriods(spans: readonly (readonly [Micros, Micros])[]): readonly ActivePeriod[] {
  const periods: ActivePeriod[] = [];
  for (const [fromUs, toUs] of sort(spans, ([start]) => start)) {
    const last = periods.at(-1);
    if (!last || fromUs > last.toUs + MIN_GAP_US) periods.push({ fromUs, toUs, groups: new Set() });
    else periods[periods.length - 1] = { ...last, toUs: Math.max(toUs, last.toUs) };
  }
  return periods;
}

function toRecord(
  picker: MessagePicker,
  notes: readonly LaneNote[],
  hasLane: (actor: string) => boolean,
): MessageRecord {
  const { messages, events: all } = picker.finish();
  const events = all.filter(({ actor, action }) => hasLane(actor) || action === 'failover');
  const activePeriods = mergePeriods([
    ...messages.map(({ sentUs, dueUs }) => [sentUs, dueUs] as const),
    ...[...events, ...notes].map(({ atUs }) => [atUs, atUs] as const),
  ]);
  return {
    count: picker.history.count,
    messages,
    events,
    isComplete: false,
    outages: notes.flatMap(({ kind, tone, actor, atUs, untilUs = null }) =>
      kind === 'state' && tone === 'bad' ? { id: actor, fromUs: atUs, toUs: untilUs } : [],
    ),
    activePeriods,
    activePeriodsOf: () => activePeriods,
    inFlightBetween: (fromUs, toUs) =>
      messages.filter(({ sentUs, dueUs }) => sentUs <= toUs && dueUs >= fromUs),
    isSlow: (message) => picker.history.isSlow(message),
    chooseCommit: () => null,
    follow: (commit, copies) =>
      picker.write ? traceFollowedWrite(commit, picker.write, { messages, events }, copies) : null,
    causalConeOf: (mark) => causalConeOf(messages, mark),
  };
}

/** Simulates the span, and as much before it as the missed records need. */
function* recordSpan(scope: Scope, { found, read, group, earlierCopies }: Subject) {
  const { source, entry, toUs } = scope;
  const fromUs = Math.min(entry.span.fromUs, found?.sinceUs ?? read?.attempts[0].sentUs ?? toUs);
  const tally = new CopyTally(group, fromUs);
  const starts = entry.starts?.slice(read ? -1 : 0).map(({ machine }) => machine);
  const started = entry.machines ?? starts ?? [];
  const picker = new MessagePicker(source.run().scenario.config, {
    group,
    found,
    session: found?.session ?? sqlOf(entry)?.session,
    readOrders: read?.orders,
    started: started.map((id) => earlierCopies.find(({ host }) => host === id)?.id ?? id),
  });
  const startUs = troubleStartUs(scope, earlierCopies, fromUs);
  const world = yield* replay(scope, startUs, (event, state) => {
    tally.read(event, state);
    if (event.timeUs >= fromUs) picker.read(event);
    return false;
  });
  return { world, fromUs, tally, picker };
}

/** Lists the instances that an entry names, and then those with which the picture has messages. */
function instancesOf(scope: Scope, { instances }: ClusterView, messages: readonly SentMessage[]) {
  const { entry } = scope;
  const requests = messages.filter(({ kind }) => kind === 'query');
  const ids = new Set([
    ...targetsOf(entry),
    ...requests.map(({ to }) => to),
    ...(entry.starts?.slice(-1).map(({ machine }) => machine) ?? []),
    ...messages.flatMap(({ from, to }) => [from, to]),
  ]);
  return [...ids].filter((id) => instances.some((each) => each.id === id));
}

function captionOf(scope: Scope, request: string | undefined, stop: string | undefined) {
  const { entry, account } = scope;
  if (request)
    return {
      headline: `${entry.title}. ${request}`,
      detail: stop ? `${capitalize(stop)}.` : entry.consequence,
    };
  const sentences = [entry.consequence];
  if (showsNextWrite(scope)) {
    // The picture ends with a whole instant, so it also shows the other actions of that instant.
    const hasOthers = account.entries.some(
      (each) =>
        each !== entry && each.action && hasExcerpt(each) && each.at.timeUs === entry.at.timeUs,
    );
    sentences.push('No new write has reached the writer yet.');
    if (hasOthers) sentences.push('The picture includes the other actions at this moment.');
  }
  return { headline: `${entry.title}.`, detail: sentences.join(' ') };
}

/**
 * The scope's account must end where the scope does, and `own` are the user's writes at that time.
 * Without a chosen group, the entry decides.
 */
export function* recordExcerpt(
  scope: Scope,
  own: readonly IndexedWrite[],
  chosenGroup: GroupId | null,
): Replay<Excerpt> {
  const { entry, toUs } = scope;
  const subject = yield* findSubject(scope, own, chosenGroup);
  const { group, earlierCopies, read, found, word } = subject;
  const { world, fromUs, tally, picker } = yield* recordSpan(scope, subject);
  const view = buildClusterView(world);
  const members = [...earlierCopies, ...(view.groups[group]?.segments ?? [])];
  const copies = shownCopies(scope, view, members);
  const instances = instancesOf(scope, view, picker.finish().messages);
  // What happens to the replicas that share a lane is not drawn, and must take no space on the axis.
  const isFew = view.instances.length <= MAX_FEW_INSTANCES;
  const drawn = view.instances.filter(
    ({ id, role }, k) => isFew || k === 0 || role !== 'replica' || instances.includes(id),
  );
  const hasLane = (actor: string): boolean =>
    drawn.some(({ id }) => id === actor) ||
    copies.some(({ id, host }) => actor === id || actor === host);
  // Of the two records of a word, only the player's is followed however long the span is.
  const write = found === word ? word : (picker.write ?? found);
  const request = read
    ? describeRead(read, copies)
    : found && write && describeWrite(scope, found, fateOf(write, world));
  const stops = stopNotes(scope, fromUs);
  const ofCopies = copyNotes(tally, copies, [word ?? [], found ?? []].flat(), world);
  // A node can be busy with its copy of another group.
  const isAboutGroup = ({ actor, texts: [state = ''] }: LaneNote): boolean =>
    !['copying', 'catching up'].includes(state) ||
    copies.some(({ id, host }) => host === actor && tally.behind.has(id));
  const notes = [
    ...stops,
    ...(request?.notes ?? statementNotes(scope)),
    ...ofCopies,
    ...stateNotes(scope, fromUs).filter((note) => hasLane(note.actor) && isAboutGroup(note)),
  ];
  const { headline, detail } = captionOf(scope, request?.text, stops[0]?.texts[0]);
  const value = latestWordEntry(scope)?.action?.word;
  const { wordTexts, claim } = describeWord(value, word, world, view);
  const labels = [...describeCopies(ofCopies, copies), ...wordTexts.slice(0, 1)];
  return {
    title: `${entry.action ? `${entry.action.number}. ` : ''}${entry.title}`,
    description: [headline, detail, ...labels].join(' '),
    ...{ headline, detail, fromUs, toUs, group, copies, notes, wordTexts },
    claim: { ...claim, ...request?.claim, ...(request && stops[0]?.claim) },
    history: toRecord(picker, notes, hasLane),
    instances,
    commit: picker.commit,
  };
}
