/**
 * Judges the marks of the reader's word. The oracle searches each disk's log and stored pages for the
 * word, and uses neither the index of writes nor an SCL.
 */

import type { Segment } from '../../../sim/aurora/storage/segment.ts';
import type { LogRecord } from '../../../sim/aurora/volume/record.ts';
import type { Row } from '../../../sim/database/ids.ts';
import { segmentsOf } from '../claims/run-copy.testkit.ts';
import { faultOf, isAnnulled } from './engine.testkit.ts';
import { COLORS, type Fact, type Frame, fact, shapeOf, textOf } from './frame.testkit.ts';

const rowOf = ({ delta }: LogRecord): Row | undefined =>
  delta.kind === 'put-row' ? delta.row : undefined;

function hasWord({ log, aboveGap, pages, firstPage }: Segment, record: LogRecord): boolean {
  if ([...log, ...aboveGap].some(({ lsn }) => lsn === record.lsn)) return true;
  return (pages[record.page - firstPage]?.versions.at(-1)?.lsn ?? 0) >= record.lsn;
}

/** Returns the record of the latest word, and those that have changed its row since. */
function findRecords({ log }: Frame) {
  const { word, records } = log;
  const at = records.findIndex(
    (each, k) => word && k >= word.recordCount && rowOf(each)?.values.includes(word.text),
  );
  const record = records[at];
  const isOfRow = (each: LogRecord): boolean =>
    each.page === record?.page && rowOf(each)?.key === rowOf(record)?.key;
  return { record, later: records.slice(at + 1).filter(isOfRow) };
}

function readMark(frame: Frame, node: string): string {
  const mark = shapeOf(frame, 'rect', `word.on-${node}`);
  if (!mark) return 'none';
  if (mark.dash) return 'down';
  return mark.fill === COLORS.redo ? 'pending' : 'durable';
}

/** Returns the looks that a mark may have on a node that is up. */
function allowedStates({ world, log }: Frame, record: LogRecord): readonly string[] {
  // Under a broken rule, or after a recovery, the VDL alone does not say whether the commit counts.
  if (world.network.cluster.config.mutations.length > 0 || log.hasRecovered)
    return ['durable', 'pending'];
  const commit = log.records.find(({ lsn, kind }) => lsn > record.lsn && kind === 'commit');
  return [commit && !log.undurable.includes(commit) ? 'durable' : 'pending'];
}

function* judgeNode(frame: Frame, node: string, record: LogRecord): Iterable<Fact> {
  const { world, log } = frame;
  const copy = segmentsOf(world, record.group).findLast(
    ({ context }) => context.host === node && hasWord(context, record),
  )?.context;
  const fault = copy ? faultOf(world, copy.id) : 'destroyed';
  const allowed = fault ? [fault === 'down' ? 'down' : 'none'] : allowedStates(frame, record);
  const kind = copy?.hydratedUs ? 'repaired word' : 'word mark';
  yield fact(kind, node, readMark(frame, node), ...allowed);
  const text = textOf(frame, `word.on-${node}-value`)?.replace(/[“”]/g, '');
  if (text) yield fact('marked word', node, text, log.word?.text);
}

export function* judgeReaderWord(frame: Frame): Iterable<Fact> {
  const { world, log, row, follows } = frame;
  const { record, later } = findRecords(frame);
  const nodes = world.network.cluster.hosts.filter((id) => frame.shapes.has(`${id}.plate`));
  const isFollowed = follows && row && record?.page === row.page && rowOf(record)?.key === row.key;
  const last = later.findLast((each) => !isAnnulled(world, each));
  const isOverwritten = last && !rowOf(last)?.values.includes(log.word?.text ?? '');
  const isMarked = record && !(isFollowed || isOverwritten || isAnnulled(world, record));
  const isElsewhere = frame.drawnGroup != null && frame.drawnGroup !== record?.group;
  const kind = isOverwritten ? 'overwritten word' : 'no word mark';
  for (const node of nodes)
    if (isMarked && !isElsewhere) yield* judgeNode(frame, node, record);
    else yield fact(kind, node, readMark(frame, node), 'none');
}
