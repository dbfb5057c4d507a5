/** Judges a diagram by the engine's events up to its end. It uses none of the excerpt's code. */

import { sum } from 'd3-array';
import type { SpacetimeClaim } from '../../../analysis/spacetime/claim.ts';
import type { Excerpt } from '../../../analysis/spacetime/excerpt/excerpt.ts';
import type { WriteFate } from '../../../analysis/writes/write-fate.ts';
import type { SpacetimeDiagram } from '../../../graphics/scene/spacetime/diagram.ts';
import { EVENT_STYLES } from '../../../graphics/scene/spacetime/event-styles.ts';
import { messageLineOf } from '../../../graphics/scene/spacetime/message-lines.ts';
import { findIllegibleTexts, sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { NoteOf, NoteType } from '../../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { isOnDisk } from '../log/record-ledger.testkit.ts';
import { WORD } from '../metrics/runs.testkit.ts';
import { check, checkText, type Verdict } from '../metrics/verdict.testkit.ts';

type Events = readonly AuroraEvent[];

export function notesOf<T extends NoteType>(events: Events, type: T) {
  const found: (NoteOf<T> & { us: number; n: number })[] = [];
  for (const { notes, timeUs: us, count: n } of events)
    for (const note of notes) if (note.type === type) found.push({ ...(note as NoteOf<T>), us, n });
  return found;
}

const hasFailed = ({ envelope, accepted }: AuroraEvent) => envelope.lost !== null || !accepted;

/** Returns the commits that were confirmed to a client. */
const confirmations = (events: Events) =>
  events.flatMap((event) => {
    const { message } = event.envelope;
    const commit = message.type === 'REPLY' && !hasFailed(event) && message.commit;
    return commit ? { ...commit, timeUs: event.timeUs } : [];
  });

const wordOf = ({ claim }: Excerpt): string => claim.word?.value ?? WORD;

/** Returns the records of the console's transaction that wrote the word. */
function wordRecords(events: Events, word: string) {
  const typed = notesOf(events, 'mtr-closed').filter(
    ({ session, txn }) => isConsoleSession(session ?? 0) && txn !== 0,
  );
  const own = typed.find(({ records }) =>
    records.some(({ delta }) => delta.kind === 'put-row' && JSON.stringify(delta).includes(word)),
  );
  return typed.flatMap(({ txn, session, records }) =>
    txn === own?.txn && session === own.session ? records : [],
  );
}

function drawnText({ scene }: SpacetimeDiagram, id: string): string | undefined {
  const item = sceneItems(scene).find((each) => each.id === id);
  return item?.kind === 'text' ? item.text : undefined;
}

export function* judgePicture(diagram: SpacetimeDiagram, events: Events): Iterable<Verdict> {
  const { layout, scene } = diagram;
  const { excerpt } = layout.options;
  yield checkText('legible', findIllegibleTexts(scene).join(), '');
  const order = layout.lanes.all.flatMap(({ id, kind }) => (kind === 'member' ? [] : id)).join();
  yield check('lane order', /^clients,W(,[RW]\d+)*(,replicas)?,others$/.test(order), order);
  const ids = new Set(sceneItems(scene).map(({ id }) => id));
  for (const visible of layout.messages) {
    const { order, sentN, from, to, sentUs, dueUs } = visible.message;
    const sent = events[sentN - 1]?.sent.find((each) => each.order === order);
    const real = [sent?.from, sent?.to, sent?.sentUs, sent?.atUs].join();
    yield checkText('message', [from, to, sentUs, dueUs].join(), real);
    if (!excerpt) continue;
    let end = sentN;
    while (events[end] && events[end]?.envelope.order !== order) end++;
    const isMissed = !!events[end] && hasFailed(events[end]!);
    yield checkText(isMissed ? 'cross' : 'no cross', ids.has(`m${order}.cross`), isMissed);
    const { x0, x1 } = messageLineOf(layout, visible);
    yield check('fits', x0 >= layout.leftPx && x1 <= layout.widthPx, `${x0} to ${x1}`);
  }
  for (const { event } of layout.events.filter((each) => each.event.text === 'is restarting'))
    yield checkText('restart mark', EVENT_STYLES[event.action].shape, 'ring');
  if (excerpt) yield check('fits', layout.fromUs <= excerpt.fromUs, 'the start is cut off');
}

function* judgeOtherCopies(
  { acks, gappedAcks, missedCopies, laterAcks }: NonNullable<SpacetimeClaim['quorum']>,
  { lsn, group, quorumUs }: NonNullable<Excerpt['commit']>,
  events: Events,
): Iterable<Verdict> {
  // A loss is drawn from the moment when the message is sent.
  const misses = events.flatMap((event) => [
    ...(hasFailed(event) ? [event.envelope] : []),
    ...event.sent.filter(({ lost }) => lost !== null),
  ]);
  const failed = new Set(
    misses.flatMap((envelope) => (lsnsIn({ envelope }).includes(lsn) ? envelope.to : [])),
  );
  const all = notesOf(events, 'acked').filter(({ segment }) => segment.startsWith(`${group}/`));
  const acked = new Set(all.flatMap(({ segment, scl }) => (scl >= lsn ? segment : [])));
  const gapped = events.filter(
    ({ envelope: { message }, timeUs }) =>
      message.type === 'ACK' &&
      timeUs < quorumUs! &&
      message.scl < lsn &&
      message.got.some((each) => each >= lsn),
  );
  if (missedCopies) yield checkText('missed copies', missedCopies <= failed.size, true);
  if (gappedAcks) yield check('gapped acks', gappedAcks <= gapped.length, `${gappedAcks}`);
  if (laterAcks) yield check('later acks', acks + laterAcks <= acked.size, `${laterAcks}`);
}

/** `last` is the transaction's last record. */
function* judgeFate(kind: string, fate: WriteFate, last: LogRecord | undefined, events: Events) {
  const { client, storage } = fate;
  const lsn = last?.lsn ?? Number.NaN;
  const isTold = confirmations(events).some((each) => each.lsn === lsn);
  const isAnnulled = notesOf(events, 'range-recorded').some(
    ({ above, upTo }) => above < lsn && lsn <= upTo,
  );
  const reopened = notesOf(events, 'volume-opened').some(({ vdl }) => vdl >= lsn);
  const isDurable = isTold || reopened || notesOf(events, 'vdl').some(({ to }) => to >= lsn);
  yield checkText(`${kind} committed`, client === 'committed', isTold);
  yield checkText(`${kind} logged`, storage !== 'unlogged', !!last);
  if (last?.kind !== 'commit') return;
  yield checkText(`${kind} discarded`, storage === 'discarded', isAnnulled);
  if (storage === 'recovered') yield check(`${kind} survived`, reopened, storage);
  const isWaiting = storage === 'pending' || storage === 'undecided';
  if (!isAnnulled) yield checkText(`${kind} durable`, !isWaiting, isDurable);
}

export function* judgeWrite(diagram: SpacetimeDiagram, events: Events): Iterable<Verdict> {
  const { write } = diagram.layout;
  if (!write) return;
  const { lsn, txn, group, closedUs, interruptedUs } = write.commit;
  const own = notesOf(events, 'mtr-closed').filter((each) => each.txn === txn);
  const rows = JSON.stringify(own.flatMap(({ records }) => records.map(({ delta }) => delta)));
  if (write.value !== null) {
    const isNamed = rows.includes(write.value) && diagram.description.includes(write.value);
    yield check('caption', isNamed, `“${write.value}” in “${diagram.description}”`);
  }
  const during = events.filter(
    ({ timeUs }) => timeUs >= closedUs && timeUs <= (interruptedUs ?? Infinity),
  );
  const ofWriter = during.filter(({ envelope }) => envelope.to === write.commit.instance);
  const quorum = notesOf(ofWriter, 'pgcl').find((each) => each.group === group && each.to >= lsn);
  const acks = notesOf(ofWriter, 'acked').filter(
    ({ segment, scl, n }) => segment.startsWith(`${group}/`) && scl >= lsn && n <= (quorum?.n ?? n),
  );
  const count = new Set(acks.map(({ segment }) => segment)).size;
  const isDurable = notesOf(ofWriter, 'vdl').some(({ to }) => to >= lsn);
  const { claim } = write.caption;
  if (claim.write) yield* judgeFate('write', claim.write.fate, own.at(-1)?.records.at(-1), events);
  if (claim.quorum) {
    const said = [claim.quorum.acks, claim.quorum.isReached, claim.quorum.isDurable];
    yield checkText('quorum claim', said.join(), [count, !!quorum, isDurable].join());
    yield* judgeOtherCopies(claim.quorum, write.commit, during);
  }
  const text = drawnText(diagram, 'label quorum');
  if (!text) return;
  yield checkText('acks', Number.parseInt(text, 10), count);
  yield checkText(quorum ? 'quorum' : 'no quorum', text.includes('no quorum'), !quorum);
  if (text.endsWith('durable')) yield check('durable', isDurable, text);
}

const lsnsIn = ({ envelope: { message } }: Pick<AuroraEvent, 'envelope'>): readonly number[] =>
  message.type === 'WRITE' || message.type === 'GOSSIP_FILL'
    ? message.records.map(({ lsn }) => lsn)
    : [];

/** These are bounds, because a copy can lose a record again with its memory or its disk. */
function missedRecords(own: Events, fromUs: number) {
  const received = new Set<number>();
  const failed: { lsn: number; us: number; isNew: boolean }[] = [];
  let [scl, sclAtStart] = [0, 0];
  for (const event of own) {
    const [us, lsns] = [event.timeUs, lsnsIn(event)];
    scl = event.notes.findLast((note) => 'sclTo' in note)?.sclTo ?? scl;
    if (us < fromUs) sclAtStart = scl;
    if (!hasFailed(event)) for (const lsn of lsns) received.add(lsn);
    else if (event.envelope.type === 'WRITE')
      failed.push(...lsns.map((lsn) => ({ lsn, us, isNew: lsn > scl && !received.has(lsn) })));
  }
  return {
    certain: new Set(failed.flatMap(({ lsn, us, isNew }) => (us >= fromUs && isNew ? lsn : []))),
    possible: new Set(
      failed.flatMap(({ lsn, us }) => (us >= fromUs || lsn > sclAtStart ? lsn : [])),
    ),
  };
}

type Records = SpacetimeClaim['records'];

function* judgeMissed(said: Records, own: Events, fromUs: number, wordLsn: number, word: string) {
  const { certain, possible } = missedRecords(own, fromUs);
  const count = Number(said?.count ?? 0);
  const isWithin = certain.size <= count && count <= possible.size;
  const bounds = `${JSON.stringify(said)}, not ${certain.size} to ${possible.size}`;
  yield check(possible.size > 0 ? 'missed' : 'missed nothing', isWithin, bounds);
  if (said?.value === word || certain.has(wordLsn))
    yield check('missed word', said?.value === word && possible.has(wordLsn), bounds);
}

function* judgeFetched(said: Records, own: Events, fromUs: number, wordLsn: number, word: string) {
  const fills = notesOf(own, 'gossip-filled').filter(({ us }) => us >= fromUs);
  const count = fills.some(({ byBlocks }) => byBlocks) ? 'pages' : sum(fills, (each) => each.count);
  const hasWord = fills.some(({ sclFrom, sclTo }) => sclFrom < wordLsn && wordLsn <= sclTo);
  if (said || fills.length > 0) yield checkText('fetched', said?.count, count);
  if (said?.value === word) yield check('fetched word', hasWord, word);
}

export function* judgeCopies(excerpt: Excerpt, events: Events): Iterable<Verdict> {
  const { copies, notes, fromUs, group } = excerpt;
  const word = wordOf(excerpt);
  const wordLsn =
    wordRecords(events, word).findLast((each) => each.group === group)?.lsn ?? Number.NaN;
  for (const { id } of copies) {
    const own = events.filter(({ envelope }) => envelope.to === id);
    const claimOf = (kind: string) =>
      notes.find((each) => each.kind === kind && each.actor === id)?.claim?.records;
    yield* judgeMissed(claimOf('missed'), own, fromUs, wordLsn, word);
    yield* judgeFetched(claimOf('fetched'), own, fromUs, wordLsn, word);
  }
}

export function* judgeStop({ stop }: SpacetimeClaim, events: Events): Iterable<Verdict> {
  // Replies that were on their way still arrive.
  const isInside = (us: number) => !!stop && us > stop.fromUs + 50_000 && us < stop.toUs;
  if (stop)
    yield checkText(
      'stop',
      confirmations(events).filter(({ timeUs }) => isInside(timeUs)).length,
      0,
    );
}

export function* judgeClient(excerpt: Excerpt, events: Events): Iterable<Verdict> {
  const { notes, claim, commit, title } = excerpt;
  if (commit) {
    const logged = notesOf(events, 'mtr-closed');
    const own = logged.find(({ records }) => records.some(({ lsn }) => lsn === commit.lsn));
    const last = logged.findLast(({ txn, session }) => txn === own?.txn && session === own.session);
    const record = last?.records.at(-1);
    yield* judgeFate('write', claim.write!.fate, record, events);
    const reply = confirmations(events).find(({ lsn }) => lsn === record?.lsn);
    const { atUs } = notes.find(({ kind }) => kind === 'request')!;
    if (reply) yield checkText('committed', claim.write?.waitedUs, reply.timeUs - atUs);
    else yield check('not committed', claim.write?.fate.client !== 'committed', 'committed');
  }
  for (const note of notes) yield* judgeStop(note.claim ?? {}, events);
  const records = wordRecords(events, wordOf(excerpt));
  if (title.includes(wordOf(excerpt)) && records.length > 0)
    yield check(
      'own write',
      records.some(({ lsn }) => lsn === commit?.lsn),
      `LSN ${commit?.lsn}`,
    );
  if (claim.word) yield* judgeFate('word', claim.word.fate, records.at(-1), events);
}

export function* judgeDisks(excerpt: Excerpt, events: Events, world: World): Iterable<Verdict> {
  const said = excerpt.claim.word?.disks;
  if (said === undefined) return;
  const { group, lsn } = wordRecords(events, wordOf(excerpt)).find(
    ({ delta }) => delta.kind === 'put-row',
  )!;
  const states = notesOf(events, 'node').filter(({ state }) =>
    ['lost', 'restarting'].includes(state),
  );
  const holders = buildClusterView(world).groups[group]!.segments.filter(
    ({ id, host }) =>
      states.findLast((each) => each.host === host)?.state !== 'lost' && isOnDisk(world, id, lsn),
  );
  yield checkText('word disks', said, holders.length);
}
