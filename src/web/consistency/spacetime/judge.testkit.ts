/** Judges a diagram by the engine's events up to its end. It uses none of the excerpt's code. */

import { sum } from 'd3-array';
import type { Excerpt } from '../../../analysis/spacetime/excerpt/excerpt.ts';
import type { SpacetimeDiagram } from '../../../graphics/scene/spacetime/diagram.ts';
import { EVENT_STYLES } from '../../../graphics/scene/spacetime/event-styles.ts';
import { messageLineOf } from '../../../graphics/scene/spacetime/message-lines.ts';
import { findIllegibleTexts, sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { NoteOf, NoteType } from '../../../sim/aurora/notes/notes.ts';
import { buildClusterView } from '../../../sim/aurora/view/cluster-view.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { isConsoleSession } from '../../../sim/database/statements/connections.ts';
import { formatSpan } from '../../../text/span.ts';
import { isOnDisk } from '../log/record-ledger.testkit.ts';
import { check, checkText, type Verdict } from '../metrics/verdict.testkit.ts';
import { WORD } from './played-run.testkit.ts';

type Events = readonly AuroraEvent[];

export function notesOf<T extends NoteType>(events: Events, type: T) {
  const found: (NoteOf<T> & { us: number; n: number })[] = [];
  for (const { notes, timeUs: us, count: n } of events)
    for (const note of notes) if (note.type === type) found.push({ ...(note as NoteOf<T>), us, n });
  return found;
}

const hasFailed = ({ envelope, accepted }: AuroraEvent) => envelope.lost !== null || !accepted;

const wordOf = ({ wordTexts }: Excerpt): string => /“(.+)”/.exec(wordTexts[0] ?? '')?.[1] ?? WORD;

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
  const text = drawnText(diagram, 'label quorum');
  if (!text) return;
  const count = new Set(acks.map(({ segment }) => segment)).size;
  yield checkText('acks', Number.parseInt(text, 10), count);
  yield checkText(quorum ? 'quorum' : 'no quorum', text.includes('no quorum'), !quorum);
  if (text.endsWith('durable'))
    yield check(
      'durable',
      notesOf(ofWriter, 'vdl').some(({ to }) => to >= lsn),
      text,
    );
}

const countIn = (text: string) => Number(/^\w+ ([\d,]+)/.exec(text)?.[1]?.replace(',', '') ?? 0);

const lsnsIn = ({ envelope: { message } }: AuroraEvent): readonly number[] =>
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

function* judgeMissed(text: string, own: Events, fromUs: number, wordLsn: number, word: string) {
  const { certain, possible } = missedRecords(own, fromUs);
  const isWithin = certain.size <= countIn(text) && countIn(text) <= possible.size;
  const bounds = `“${text}”, not ${certain.size} to ${possible.size}`;
  yield check(possible.size > 0 ? 'missed' : 'missed nothing', isWithin, bounds);
  if (text.includes(word) || certain.has(wordLsn))
    yield check('missed word', text.includes(word) && possible.has(wordLsn), bounds);
}

function* judgeFetched(text: string, own: Events, fromUs: number, wordLsn: number, word: string) {
  const fills = notesOf(own, 'gossip-filled').filter(({ us }) => us >= fromUs);
  const count = sum(fills, (each) => each.count);
  const hasWord = fills.some(({ sclFrom, sclTo }) => sclFrom < wordLsn && wordLsn <= sclTo);
  if (fills.some(({ byBlocks }) => byBlocks))
    yield check('fetched pages', text.startsWith('fetched pages'), text);
  else if (text || fills.length > 0) yield checkText('fetched', countIn(text), count);
  if (text.includes(word)) yield check('fetched word', hasWord, text);
}

export function* judgeCopies(excerpt: Excerpt, events: Events): Iterable<Verdict> {
  const { copies, notes, fromUs, group } = excerpt;
  const word = wordOf(excerpt);
  const wordLsn =
    wordRecords(events, word).findLast((each) => each.group === group)?.lsn ?? Number.NaN;
  for (const { id } of copies) {
    const own = events.filter(({ envelope }) => envelope.to === id);
    const textOf = (kind: string) =>
      notes.find((each) => each.kind === kind && each.actor === id)?.texts[0] ?? '';
    yield* judgeMissed(textOf('missed'), own, fromUs, wordLsn, word);
    yield* judgeFetched(textOf('fetched'), own, fromUs, wordLsn, word);
  }
}

export function* judgeClient(excerpt: Excerpt, events: Events): Iterable<Verdict> {
  const { notes, wordTexts, commit, title } = excerpt;
  const commits = events.flatMap(({ envelope: { message }, timeUs }) =>
    message.type === 'REPLY' && message.commit ? { ...message.commit, timeUs } : [],
  );
  const [request, outcome] = ['request', 'outcome'].map((kind) =>
    notes.find((each) => each.kind === kind),
  );
  const reply =
    commit && commits.find(({ txn, timeUs }) => txn === commit.txn && timeUs >= commit.closedUs);
  const said = outcome?.texts[1];
  if (request && reply)
    yield checkText(
      'committed',
      said,
      `committed after ${formatSpan(reply.timeUs - request.atUs)}`,
    );
  else if (commit) yield check('not committed', !said?.startsWith('committed'), `${said}`);
  for (const { atUs, untilUs = atUs } of notes.filter(({ kind }) => kind === 'stop')) {
    // Replies that were on their way still arrive.
    const inside = commits.filter(({ timeUs }) => timeUs > atUs + 50_000 && timeUs < untilUs);
    yield checkText('stop', inside.length, 0);
  }
  const records = wordRecords(events, wordOf(excerpt));
  if (title.includes(wordOf(excerpt)) && records.length > 0)
    yield check(
      'own write',
      records.some(({ lsn }) => lsn === commit?.lsn),
      `LSN ${commit?.lsn}`,
    );
  const [fate] = wordTexts;
  if (!fate) return;
  const lsn = records.at(-1)?.lsn ?? Number.NaN;
  const isAnnulled = notesOf(events, 'range-recorded').some(
    ({ above, upTo }) => above < lsn && lsn <= upTo,
  );
  yield checkText('word discarded', fate.includes('discarded'), isAnnulled);
  if (fate.includes('survived'))
    yield check(
      'word survived',
      notesOf(events, 'volume-opened').some(({ vdl }) => vdl >= lsn),
      fate,
    );
  else if (!isAnnulled)
    yield checkText(
      'word committed',
      fate.includes('” committed'),
      commits.some((each) => each.lsn === lsn),
    );
}

export function* judgeDisks(excerpt: Excerpt, events: Events, world: World): Iterable<Verdict> {
  const said = /is on (\d+|no) disk/.exec(excerpt.wordTexts[0] ?? '')?.[1];
  if (!said) return;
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
  yield checkText('word disks', said, String(holders.length || 'no'));
}
