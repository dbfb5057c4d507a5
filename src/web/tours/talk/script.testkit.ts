/**
 * The talk's script. It finds each moment in the current engine's runs, and takes the names and the
 * figures in its captions from there. A caption shows while playback is still on the way to its moment,
 * so it must be true there too. `npm run regenerate` stores the result.
 */
import { expect } from 'vitest';
import { HOME_FRAGMENT } from '../../../app/url/fragment.ts';
import { TERABYTE_FRAGMENT } from '../../../lessons/names.ts';
import { ORDER_ID } from '../../../lessons/story/word-run.ts';
import { HOME_START_POSITION } from '../../../scenario/home-run.ts';
import type { Tour } from '../../../scenario/tours/tour.ts';
import { millis, START_POSITION, seconds } from '../../../sim/engine/time.ts';
import { DEFAULT_WORD, quoteWord } from '../../../text/word.ts';
import { type Author, openAuthor } from './author.testkit.ts';

/** The row's values: with six copies, with four, and with three until the nodes return. */
const [FIRST, SECOND, THIRD] = [DEFAULT_WORD, 'world', 'again'];
const GROUP_GB = 10;
/** In a still picture, a copy in mid-flight seems to come from whichever node it is passing. */
const NEARLY_ARRIVED = 0.96;

async function write({ stepTo, add, seek }: Author): Promise<void> {
  // Before the first write, nothing draws the eye from the machines.
  await seek(START_POSITION);
  add('Aurora keeps six copies of the data, two in each zone.', {
    copies: 6,
    liveSegments: 6,
  });
  await seek(HOME_START_POSITION);
  await stepTo('step.sent');
  add(`The writer sends ${quoteWord(FIRST)} as redo, and never as a page.`, {
    writtenValue: FIRST,
    batchesSent: { min: 1 },
    copies: 6,
  });
  await stepTo('step.quorum');
  add('Four acks are enough to commit.', { acks: 4, isDurable: true, showsCount: 4 });
}

async function read({ stepTo, add, press, controls, shownCaption }: Author): Promise<void> {
  await stepTo('step.committed');
  await press(() => controls.readBack());
  await stepTo('read.reconstructed');
  add('For a read, one node applies the redo to a copy of its old page.', {
    ...shownCaption().claim,
    showsBuiltValue: FIRST,
  });
  await stepTo('result.kept');
  add(`The replica gets that page, and returns ${quoteWord(FIRST)}.`, {
    valueRead: FIRST,
    queries: { instance: 'R1', fromStorage: { min: 1 } },
  });
  await press(() => controls.readAgain());
  await stepTo('result.cache-hit');
  add('The next read is a cache hit. It reaches no storage node.', {
    ...shownCaption().claim,
    valueRead: FIRST,
  });
}

async function loseZone(author: Author): Promise<void> {
  const { add, act, writeWord, stepTo, press, controls, seekToNote, seekToCaption, wait } = author;
  await author.stopOtherClients();
  await act({ op: 'crash-zone', az: 'C' });
  // The replica then evicts the row's page, so a later read must ask storage.
  await wait(millis(200));
  await writeWord(ORDER_ID, SECOND);
  await stepTo('step.quorum');
  add(`A whole zone is down. Four copies still commit ${quoteWord(SECOND)}.`, {
    zoneDown: 'C',
    liveSegments: 4,
    writtenValue: SECOND,
    acks: 4,
    isDurable: true,
    showsCount: 4,
  });
  await stepTo('step.committed');
  await act({ op: 'crash', target: 'B2' });
  await writeWord(ORDER_ID, THIRD);
  await stepTo('step.stuck-on-acks');
  add(`One more node fails. Three acks cannot commit ${quoteWord(THIRD)}.`, {
    zoneDown: 'C',
    down: ['B2'],
    writtenValue: THIRD,
    acks: 3,
    isCommitted: false,
    showsCount: 3,
  });
  author.leaveSteps();
  await press(() => controls.showRead());
  await stepTo('result.not-word');
  add(`No commit is lost: a read still gets ${quoteWord(SECOND)} from storage.`, {
    liveSegments: 3,
    hasCurrentSegment: true,
    keepsCommits: true,
    valueRead: SECOND,
    queries: { instance: 'R1', fromStorage: { min: 2 } },
  });
  // A restart of the whole zone would add its spare nodes to the picture.
  for (const target of ['B2', 'C1', 'C2']) await act({ op: 'restore', target });
  await seekToNote('gossip-asked');
  const gossipUs = await seekToCaption('cluster.gap-filled', 'gossip-filled');
  add(
    'The nodes return, and copy what they missed from their peers.',
    { liveSegments: 6, hasFilledGap: true, keepsCommits: true },
    gossipUs,
  );
}

async function failOver(author: Author): Promise<void> {
  const { add, act, press, controls, seekToNote, seekToward, stepTo, wait } = author;
  // The waiting write commits, and the last node catches up.
  await wait(millis(200));
  await act({ op: 'crash', target: 'W' });
  await seekToward('failover', 0.5);
  add(`The writer crashes. Storage still has its last commit, ${quoteWord(THIRD)}.`, {
    isCommitted: true,
    down: ['W'],
    hasWriter: false,
    keepsCommits: true,
    writtenValue: THIRD,
    segmentsWithWrite: 6,
  });
  await seekToNote('volume-opened');
  await press(() => controls.showRead());
  await stepTo('result.word');
  add(`The replica becomes the writer, and ${quoteWord(THIRD)} has survived.`, {
    writer: 'R1',
    valueRead: THIRD,
    keepsCommits: true,
  });
}

async function compareFailovers({ stepTo, add, shownCaption }: Author): Promise<void> {
  await stepTo('faster.load');
  add('Under load, MySQL’s backlog of redo peaks high. Aurora’s stays low.', shownCaption().claim);
  await stepTo('faster.opened');
  const { claim } = shownCaption();
  add(
    'Both crash at that peak. MySQL replays until it opens, and Aurora has nothing to replay.',
    claim,
    seconds(claim.mysql?.replaySeconds ?? 0),
  );
}

const groupsOn = ({ groups }: ReturnType<Author['view']>, node: string) =>
  groups.flatMap(({ id, segments }) => (segments.some(({ host }) => host === node) ? id : []));

async function writeAtScale({ add, view, stepTo, leaveSteps }: Author): Promise<void> {
  const [groups, nodes] = [view().groups.length, view().hosts.length];
  expect(groups * GROUP_GB).toBe(1_000);
  await stepTo('step.committed');
  leaveSteps();
  add(`At 1\u00a0TB, only six of ${nodes} nodes get the redo for ${quoteWord(FIRST)}.`, {
    groups,
    storageNodes: nodes,
    writtenValue: FIRST,
    writtenGroups: 1,
    recipients: 6,
  });
}

async function repair(author: Author): Promise<void> {
  const { add, act, view, seek, seekToNote, seekToward, stopOtherClients, wait } = author;
  // The six nodes of a write would draw the eye from the disk.
  await seek(START_POSITION);
  await stopOtherClients();
  const groups = view().groups.length;
  const node = 'B5';
  const damaged = groupsOn(view(), node);
  await act({ op: 'lose', target: node });
  await wait(millis(2));
  add(`A disk dies. ${damaged.length} of the ${groups} protection groups lose one copy each.`, {
    groups,
    destroyed: [node],
    damagedGroups: damaged,
    canWrite: true,
  });
  await seekToNote('membership');
  const copiedUs = await seekToward('hydrated', NEARLY_ARRIVED);
  const places = view().groups.flatMap((group) => group.places);
  const spares = new Set(places.flatMap(({ replacement }) => replacement?.host ?? []));
  expect(spares.size).toBe(damaged.length);
  add(
    `${spares.size} other nodes rebuild those copies, in parallel.`,
    { up: [...spares], canWrite: true },
    copiedUs,
  );
}

/** Returns to the first picture, with the whole path of the word in it. */
async function close(author: Author): Promise<void> {
  const { add, seek, stepTo, press, controls, leaveSteps } = author;
  await seek(HOME_START_POSITION);
  await stepTo('step.committed');
  await press(() => controls.readBack());
  await stepTo('result.kept');
  leaveSteps();
  add('The log is the database. The writer sends redo, and storage does the rest.', {
    liveSegments: 6,
    writtenValue: FIRST,
    segmentsWithWrite: 6,
  });
}

/** Each run, with the parts that take place in it. */
const RUNS = [
  [HOME_FRAGMENT, write, read, loseZone, failOver],
  ['#q=failover', compareFailovers],
  [TERABYTE_FRAGMENT, writeAtScale],
  [TERABYTE_FRAGMENT, repair],
  [HOME_FRAGMENT, close],
] as const;

export async function writeTalk(): Promise<Tour> {
  const moments = [];
  for (const [link, ...parts] of RUNS) {
    const author = await openAuthor(link);
    for (const part of parts) await part(author);
    moments.push(...author.moments);
  }
  return { title: 'How Amazon Aurora works', moments };
}
