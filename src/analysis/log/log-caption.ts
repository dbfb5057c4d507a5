/** Says how the copies differ, and where the log's durable part ends, both in words and as data. */
import { groups as groupBy, min, sum } from 'd3-array';
import type { Lsn } from '../../sim/database/ids.ts';
import { knownVdl } from '../../status/components/durable-lsn.ts';
import { findRecoveringInstance } from '../../status/components/nodes.ts';
import { capitalize, formatList, plural, spellCount } from '../../text/format.ts';
import { describeBlockingRecord, describeHeldVdl } from '../wording/lsns.ts';
import { formatRecordCount } from '../wording/record-count.ts';
import { describeMergedReplies } from '../wording/recovery-lsns.ts';
import type { Difference, LogCaption } from './log-claim.ts';
import type { CopyRun, LogCopies } from './model.ts';

type Log = Pick<
  LogCopies,
  'view' | 'group' | 'groups' | 'tracks' | 'runs' | 'entries' | 'durableLsn'
>;

const MAX_NAMED_COPIES = 3;

function describeState({ tracks, runs }: Log, state: Difference['state']) {
  const affected = tracks.flatMap(({ name }, row) => {
    const own = runs[row]?.filter((run) => run.state === state) ?? [];
    // A mixed run can hide fetched records behind missed ones.
    const hidesSome = (run: CopyRun) =>
      state === 'fetched' && run.state === 'missed' && run.isMixed;
    const hasMore = own.some((run) => run.hasMore) || !!runs[row]?.some(hidesSome);
    return own.length > 0 ? { name, count: sum(own, (run) => run.count), hasMore } : [];
  });
  const byAmount = groupBy(affected, formatRecordCount);
  const isCounted = state !== 'lost' && byAmount.length <= 2;
  const parts = isCounted || affected.length === 0 ? byAmount : [['records', affected] as const];
  return parts.map(([amount, alike]) => {
    const [copies, { length }] = [alike.map(({ name }) => name), alike];
    const { count = 0, hasMore = true } = (isCounted && alike[0]) || {};
    const subject =
      length > MAX_NAMED_COPIES ? spellCount(length, 'copy', 'copies') : formatList(copies);
    const predicate = {
      lost: `lost ${plural(length, 'its disk', 'their disks')}`,
      missed: `${plural(length, 'lacks', 'lack')} ${amount}`,
      fetched: `fetched ${amount} from peers`,
    }[state];
    const records = hasMore ? { min: Math.max(1, count) } : count;
    return { text: `${subject} ${predicate}`, difference: { state, copies, records } };
  });
}

export function describeDifferences(log: Log): LogCaption {
  const { view, group, groups } = log;
  if (groups.length === 0)
    return { text: `Group ${group} does not exist yet.`, claim: { absentGroup: group } };
  const lacking = [...describeState(log, 'lost'), ...describeState(log, 'missed')];
  const [parts, isNoneMissing] = [[...lacking, ...describeState(log, 'fetched')], !lacking[0]];
  const texts = [
    ...(isNoneMissing ? ['no copy is missing a record'] : []),
    ...parts.map(({ text }) => text),
  ];
  const scope = view.groups.length > 1 && group !== 'all' ? `in group ${group}, ` : '';
  return {
    text: texts.map((text, k) => `${capitalize(k === 0 ? scope + text : text)}.`).join(' '),
    claim: { isNoneMissing, differences: parts.map(({ difference }) => difference) },
  };
}

/** Counts, for each group, the segments that hold all of its records up to the VDL. */
const countCompleteCopies = ({ groups, entries, durableLsn }: Log): readonly number[] => {
  const needed = new Map<number, Lsn>();
  for (const { group, lsn, prevSegmentLsn, annulled } of entries) {
    // The previous record of a later one may already have left the history.
    const last = lsn > durableLsn ? prevSegmentLsn : lsn;
    if (!annulled && last <= durableLsn) needed.set(group, last);
  }
  return groups.map(({ id, pgcl, segments }) => {
    const lsn = needed.get(id) ?? Math.min(pgcl, durableLsn);
    return segments.filter(({ scl }) => scl >= lsn).length;
  });
};

function explainUnknownVdl({ view }: Log): LogCaption {
  const id = findRecoveringInstance(view)?.id;
  return id
    ? {
        text: `${id === 'W' ? 'The writer' : id} is asking the storage nodes for their SCLs to find the VDL.`,
        claim: { vdl: null, recovering: id },
      }
    : {
        text: 'Only the writer knew the VDL, so the next writer must compute it again.',
        claim: { vdl: null },
      };
}

/** Explains a VDL that is unknown, is held back, or came from merged replies. Otherwise returns null. */
function explainDurableLsn(log: Log): LogCaption | null {
  const { view, entries, durableLsn } = log;
  if (knownVdl(view) === null) return explainUnknownVdl(log);
  const { blockingRecord, vcl, vdl } = view.volume;
  if (blockingRecord)
    return {
      text: `${describeBlockingRecord(view)}. ${describeHeldVdl(view)}`,
      claim: { blocking: { ...blockingRecord, vcl }, vdl },
    };
  const merged = entries.findLast(({ lsn, annulled }) => lsn <= durableLsn && !annulled)?.merge;
  return merged ? { text: describeMergedReplies(merged), claim: { merged } } : null;
}

/** Gives the VDL, and what holds it back or else how many copies are complete up to it. */
export function describeDurableLsn(log: Log): LogCaption {
  const { view, groups, durableLsn: vdl } = log;
  const explanation = explainDurableLsn(log);
  if (explanation) return explanation;
  const counts = countCompleteCopies(log);
  const count = min(counts) ?? 0;
  const isExact = counts.every((each) => each === count);
  const counted = capitalize(`${isExact ? '' : 'at least '}${spellCount(count, 'copy', 'copies')}`);
  const groupSuffix = groups.length === 1 ? ` of group ${groups[0]?.id}` : ' of each group';
  const subject = view.groups.length === 1 ? counted : counted + groupSuffix;
  return {
    text: `The durable LSN (VDL) is ${vdl}. ${subject} ${plural(count, 'is', 'are')} complete up to it.`,
    claim: { vdl, completeCopies: isExact ? count : { min: count } },
  };
}
