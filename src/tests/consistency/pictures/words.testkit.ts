/** Judges the word in each page, on disk and in memory, and the record beside a replica's page. */

import type { Replica } from '../../../sim/aurora/replica/replica.ts';
import type { Segment } from '../../../sim/aurora/storage/segment.ts';
import { getInstance, instanceIds } from '../../../sim/aurora/view/view-actors.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Row } from '../../../sim/database/ids.ts';
import { applyDelta } from '../../../sim/database/pages/delta.ts';
import type { Page } from '../../../sim/database/pages/page.ts';
import { peekPage } from '../../../sim/database/pages/page-cache.ts';
import { absorbedVersions } from '../absorbed-versions.testkit.ts';
import { segmentsOf } from '../claims/run-copy.testkit.ts';
import { COLORS, type Fact, type Frame, fact, shapeOf, textOf } from './frame.testkit.ts';

const [NO_ROW, NO_PAGE] = ['no row', 'no page'];

const wordOf = (frame: Frame, row: Row | undefined): string =>
  row && !row.deleted ? String(row.values[frame.row!.column]) : NO_ROW;

function wordInPage(frame: Frame, page: Page | undefined): string {
  if (!page) return NO_PAGE;
  const rows = page.body.kind === 'leaf' ? page.body.rows : [];
  return wordOf(
    frame,
    rows.find(({ key }) => key === frame.row?.key),
  );
}

const readWord = (frame: Frame, id: string): string | undefined =>
  textOf(frame, `${id}-value`)
    ?.replace(/^(none|delete)$/, NO_ROW)
    .replace(/[“”]/g, '');

/** Returns undefined if the machine has no space for a word, or the caption's label covers it. */
const readPage = (frame: Frame, machine: string): string | undefined =>
  readWord(frame, `${machine}.page`) ??
  (shapeOf(frame, 'poly', `${machine}.page`)?.dash && NO_PAGE);

function* judgeRecord(frame: Frame, { id, queue }: Replica): Iterable<Fact> {
  const { row, records, log } = frame;
  const [shape, word] = [
    shapeOf(frame, 'poly', `${id}.activity-record`),
    readWord(frame, `${id}.activity-record`),
  ];
  if (!shape || !word) return;
  const carriesWord = ({ page, delta }: LogRecord): boolean =>
    page === row?.page &&
    delta.kind === 'put-row' &&
    delta.row.key === row.key &&
    wordOf(frame, delta.row) === word;
  const fateOf = ({ lsn }: LogRecord) =>
    [...queue].some((each) => each.lsn === lsn) ? 'queued' : log.replayed.get(`${id} ${lsn}`);
  // Until a live write's record arrives, the replica shows an earlier one, which may have the same word.
  const record =
    records.find((each) => carriesWord(each) && (frame.follows || fateOf(each))) ??
    log.records.findLast((each) => carriesWord(each) && fateOf(each));
  const byFill = { [COLORS.redo]: 'queued', [COLORS.ack]: 'applied' };
  yield fact(
    'replica record',
    `${word} at ${id}`,
    byFill[shape.fill ?? ''],
    record ? (fateOf(record) ?? 'not received') : 'not written',
  );
}

/** The copy takes a record's value halfway through the time that it takes to apply. */
function* judgeReconstruction(
  frame: Frame,
  { id, host, reads, pageCache }: Segment,
): Iterable<Fact> {
  const { world, row } = frame;
  const read = reads.findLast(({ base }) => base.no === row?.page);
  const drawn = readWord(frame, `${host}.copy`) ?? readWord(frame, `${host}.built`);
  if (!drawn) return;
  const next = read?.remaining[0];
  const timer = world.pending.find(
    ({ to, message }) => to === id && message.type === 'APPLY_NEXT' && message.read === read?.id,
  );
  const isLate = timer && 2 * world.position.timeUs > timer.sentUs + timer.atUs;
  const hasLanded = read && next && isLate;
  const isCopy = !!readWord(frame, `${host}.copy`);
  const still = (isCopy && read?.image) || pageCache.find(({ no }) => no === row?.page);
  const page =
    isCopy && hasLanded ? applyDelta(read.image, next.page, next.lsn, next.delta) : still;
  yield fact('reconstructed page', host, drawn, wordInPage(frame, page));
}

function* judgeDiskPage(frame: Frame, no: number, node: string, own?: Segment): Iterable<Fact> {
  const drawn = readPage(frame, node);
  const passing = own ? absorbedVersions(frame.world, own, no) : [];
  const page =
    passing.find((each) => wordInPage(frame, each) === drawn) ??
    own?.pages[no - own.firstPage]?.versions.at(-1);
  if (drawn) yield fact('disk page', node, drawn, wordInPage(frame, page));
}

export function* judgeWords(frame: Frame): Iterable<Fact> {
  const { world, row } = frame;
  if (!row) return;
  for (const id of instanceIds(world)) {
    const [{ context }, drawn] = [getInstance(world, id), readPage(frame, id)];
    const page = peekPage(context.role === 'writer' ? context.db.cache : context.cache, row.page);
    if (drawn) yield fact(`${context.role} page`, id, drawn, wordInPage(frame, page));
    if (context.role === 'replica') yield* judgeRecord(frame, context);
  }
  const group = Math.floor(row.page / world.network.cluster.config.pagesPerGroup);
  const segments = segmentsOf(world, group).map(({ context }) => context);
  yield* segments.flatMap((segment) => [...judgeReconstruction(frame, segment)]);
  for (const node of world.network.cluster.hosts)
    yield* judgeDiskPage(
      frame,
      row.page,
      node,
      segments.findLast(({ host }) => host === node),
    );
}
