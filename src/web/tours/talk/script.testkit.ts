/**
 * The talk's script. It finds each moment in the current engine's runs, and takes the names and the
 * figures in its captions from there.
 */
import { HOME_FRAGMENT } from '../../../app/url/fragment.ts';
import { TERABYTE_FRAGMENT } from '../../../lessons/names.ts';
import type { Tour } from '../../../scenario/tours/tour.ts';
import { DEFAULT_WORD, quoteWord } from '../../../text/word.ts';
import { type Author, openAuthor } from './author.testkit.ts';

const WORD = quoteWord(DEFAULT_WORD);

async function write({ stepTo, add }: Author): Promise<void> {
  await stepTo('step.in-memory');
  add(`Write: ${WORD} changes a page in the writer’s memory. Storage does not have it yet.`, {
    writtenValue: DEFAULT_WORD,
    segmentsWithWrite: 0,
  });
  await stepTo('step.sent');
  add('Only the change goes out, as redo records to six nodes. The page is never sent.', {
    batchesSent: { min: 1 },
    copies: 6,
  });
  await stepTo('step.quorum');
  add('Four acks of six make it durable. The commit does not wait for the rest.', {
    acks: 4,
    isDurable: true,
    showsCount: 4,
  });
}

async function read({ stepTo, add, press, controls, shownCaption }: Author): Promise<void> {
  await stepTo('step.committed');
  await press(() => controls.readBack());
  await stepTo('read.request');
  add('Read: the replica lacks the page, so it asks one storage node.', shownCaption().claim);
  await stepTo('read.reconstructed');
  add(`The node applies the redo to an old page. Now the row says ${WORD}.`, {
    ...shownCaption().claim,
    showsBuiltValue: DEFAULT_WORD,
  });
  await stepTo('result.kept');
}

async function failOver(author: Author): Promise<void> {
  const { add, act, press, controls, seekToNote, seekHalfwayTo, stepTo } = author;
  await act({ op: 'crash', target: 'W' });
  await seekHalfwayTo('failover');
  add('Fail over: the writer crashes, and writes stop. Storage still has every commit.', {
    down: ['W'],
    hasWriter: false,
    keepsCommits: true,
  });
  await seekToNote('recovery-points');
  add('R1 restarts as the writer, and asks storage where the log ends. It replays nothing.', {
    recovering: 'R1',
  });
  await seekToNote('volume-opened');
  await press(() => controls.showRead());
  await stepTo('result.word');
  add(`R1 is the writer now, on the same storage. ${WORD} is still there.`, {
    writer: 'R1',
    valueRead: DEFAULT_WORD,
    keepsCommits: true,
  });
}

async function heal({ add, act, seekToNote, seekHalfwayTo }: Author): Promise<void> {
  await act({ op: 'lose', target: 'C1' });
  await seekToNote('commit-returned');
  add('Heal: a disk is destroyed. Five copies are left, so writes go on.', {
    destroyed: ['C1'],
    liveSegments: 5,
    canWrite: true,
  });
  await seekToNote('membership');
  await seekHalfwayTo('hydrated');
  add('A spare node copies the data from the others.', { repairs: 1, canWrite: true });
  await seekToNote('membership-adopted');
  add('Six copies again.', {});
}

async function compareFailovers({ stepTo, add, shownCaption }: Author): Promise<void> {
  await stepTo('faster.load');
  add('Beside MySQL: both writers are about to crash under load.', shownCaption().claim);
  await stepTo('faster.replay');
  add('Aurora is open. MySQL must first replay its log.', shownCaption().claim);
}

async function repairTerabyte({ add, act, seekToNote, seekHalfwayTo }: Author): Promise<void> {
  await act({ op: 'lose', target: 'B5' });
  await seekToNote('membership');
  await seekHalfwayTo('hydrated');
  add('Many nodes copy at once.', { canWrite: true });
}

export async function writeTalk(): Promise<Tour> {
  const moments = [];
  for (const [link, parts] of [
    [HOME_FRAGMENT, [write, read, failOver, heal]],
    ['#q=failover', [compareFailovers]],
    [TERABYTE_FRAGMENT, [repairTerabyte]],
  ] as const) {
    const author = await openAuthor(link);
    for (const part of parts) await part(author);
    moments.push(...author.moments);
  }
  return { title: 'How Aurora works', moments };
}
