/**
 * Compares each drawn value of the followed row with the state of the actor or message that it is
 * drawn in. It shares no code with the picture's model.
 */

import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import {
  getInstance,
  getSegment,
  getStorageNode,
  type World,
} from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Row } from '../../../sim/database/ids.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import { absorbedVersions } from '../absorbed-versions.testkit.ts';
import type { Fault, Screen } from './driver.testkit.ts';

interface Subject {
  readonly screen: Screen;
  readonly world: World;
  readonly key: number;
  readonly page: number;
}

/** Removes the invisible marks that isolate right-to-left text. */
const plain = (text: string): string => text.replace(/[\u2066-\u2069]/g, '');

/** A value that is too long is drawn with an ellipsis. */
const isDrawnAs = (text: string, value: string): boolean =>
  text.endsWith('…') ? value.startsWith(text.slice(0, -1)) : text === value;

const columnsOf = (row: Row | undefined): readonly string[] =>
  row && !row.deleted ? row.values.map(String) : ['no row', 'delete'];

const inPage = ({ key }: Subject, page: Page | undefined): readonly string[] =>
  page?.body.kind === 'leaf' ? columnsOf(page.body.rows.find((row) => row.key === key)) : [];

const inRecords = ({ key }: Subject, records: readonly LogRecord[]): readonly string[] =>
  records.flatMap(({ delta }) =>
    delta.kind === 'put-row' && delta.row.key === key ? columnsOf(delta.row) : [],
  );

function inMessage(subject: Subject, order: number): readonly string[] {
  const { message } = subject.world.pending.find((each) => each.order === order)!;
  if (message.type === 'PAGE') return inPage(subject, message.page);
  const hasRecords =
    message.type === 'WRITE' || message.type === 'STREAM' || message.type === 'GOSSIP_FILL';
  return hasRecords ? inRecords(subject, message.records) : [];
}

function inMemory(subject: Subject, id: string): readonly string[] {
  const { context } = getInstance(subject.world, id);
  return inPage(
    subject,
    peekPage(context.role === 'writer' ? context.db.cache : context.cache, subject.page),
  );
}

function inNode(subject: Subject, host: string, part: string): readonly string[] | null {
  const { screen, world, page } = subject;
  const group = screen.view.groups.find(({ lastPage }) => page <= lastPage);
  const id = group?.segments.find((each) => each.host === host)?.id;
  if (!id) return [];
  const segment = getSegment(world, id).context;
  const { pages, firstPage, log, aboveGap, pageCache } = segment;
  if (part === 'page' || part === 'stored-row')
    return [
      pages[page - firstPage]?.versions.at(-1),
      ...absorbedVersions(world, segment, page),
    ].flatMap((version) => inPage(subject, version));
  if (part === 'built')
    return inPage(
      subject,
      pageCache.find(({ no }) => no === page),
    );
  const queued = getStorageNode(world, host).context.queue.flatMap(({ request: { job } }) =>
    job.kind === 'write' ? job.write.records : [],
  );
  if (part === 'queued-row') return inRecords(subject, queued);
  if (part.endsWith('-moving'))
    return inRecords(
      subject,
      queued.filter(({ lsn }) => part === `record-${lsn}-moving`),
    );
  if (part === 'logged-row') return inRecords(subject, [...log, ...aboveGap]);
  if (!part.startsWith('record-')) return null;
  return inRecords(
    subject,
    [...log, ...aboveGap, ...queued].filter(({ lsn }) => part === `record-${lsn}`),
  );
}

/** Returns the values that an item may show, or null for an item that is not checked. */
function valuesAt(subject: Subject, id: string): readonly string[] | null {
  const [, place, part = ''] = /^(\w+)\.([\w-]+)-value$/.exec(id) ?? [];
  const opened = /Close ([ABC]\d+)/.exec(subject.screen.controls.join())?.[1];
  const owner = place === 'inside' ? opened : place;
  if (!owner) return null;
  if (part === 'glyph') return inMessage(subject, Number(owner));
  if (subject.screen.view.hosts.some((host) => host.id === owner))
    return inNode(subject, owner, part);
  return part === 'page' ? inMemory(subject, owner) : null;
}

/** Returns the row in the latest result that the reader, or else the workload, received for it. */
function lastResult(events: Iterable<AuroraEvent>, key: number, isReader: boolean) {
  for (const { envelope } of events) {
    if (envelope.type !== 'REPLY' || envelope.lost !== null) continue;
    const { result } = envelope.message;
    const [row] = result?.kind === 'rows' ? result.rows : [];
    if (row?.[0] === key && envelope.to.startsWith('you') === isReader) return row.map(String);
  }
  return [];
}

export function* checkValues(
  screen: Screen,
  world: World,
  eventsNewestFirst: Iterable<AuroraEvent>,
): Iterable<Fault> {
  const [, key, page] = /follows order #(\d+), on page (\d+)/.exec(screen.description) ?? [];
  if (!key) return;
  const subject = { screen, world, key: Number(key), page: Number(page) };
  const texts = screen.picture.filter((item) => item.kind === 'text');
  const isReader = texts.some(({ text }) => text === 'You');
  for (const { id, text } of texts) {
    const result = /^read “(.*)”$/.exec(text)?.[1];
    const values = result
      ? lastResult(eventsNewestFirst, subject.key, isReader)
      : valuesAt(subject, id);
    if (
      values &&
      !values.some((value) => isDrawnAs(plain(result ?? text.replace(/^“(.*)”$/, '$1')), value))
    )
      yield {
        kind: `a drawn value is not its component’s (${screen.kind})`,
        message: `${id} shows “${text}”, but has [${values}]`,
      };
  }
}
