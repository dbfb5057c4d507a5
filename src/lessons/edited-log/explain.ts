/** Says why a log's points are where they are, and what a recovery makes of it. */
import {
  type EditedLog,
  type LogRecovery,
  NODES,
  type Segment,
} from '../../analysis/edited-log/edited-log.ts';
import type { GroupId } from '../../sim/aurora/volume/record.ts';
import { capitalize, formatList, plural, spellCount } from '../../text/format.ts';
import {
  completeNodes,
  formatPoint,
  groupName,
  rankByScl,
  recordAfter,
  type SolvedLog,
} from '../practice/log-facts.ts';
import type { Caption } from '../practice/problem.ts';

/** A caption, and a further line for what the usual rule leaves out. */
export interface LogCaption extends Caption {
  readonly remark?: string | undefined;
}

const ofGroup = (log: EditedLog, group: GroupId): string =>
  log.groupNumbers.length > 1 ? ` of ${groupName(log, group)}` : '';

/** Returns a subject such as "only three segments of PG 1". */
const fewSegments = (log: EditedLog, group: GroupId, count: number): string =>
  `${count === 0 ? 'no segment' : `only ${spellCount(count, 'segment')}`}${ofGroup(log, group)}`;

export function explainScl({ log, answers }: SolvedLog): LogCaption {
  const node = rankByScl(answers, 0).at(-1) ?? 'A1';
  const scl = answers.scls[0]?.[node] ?? null;
  const gap = recordAfter(log, scl);
  if (!gap) return { headline: 'No segment has a gap.', detail: `Every SCL is ${scl}.` };
  const hasLater = log.records.some(({ lsn, holders }) => lsn > gap.lsn && holders.includes(node));
  return {
    headline: `${node} lacks ${gap.lsn}, so its SCL is ${formatPoint(log, scl)}.`,
    detail: `${hasLater ? 'Its hollow records, after the gap, do not count yet. ' : ''}A segment reports its SCL to the writer in every ack.`,
  };
}

/** Returns a clause that says what keeps the VCL from advancing. */
function describeLimit({ log, answers }: SolvedLog): string {
  const next = recordAfter(log, answers.byScls.vcl);
  if (!next)
    return `At least four segments${log.groupNumbers.length > 1 ? ' of each group' : ''} have no gap`;
  const count = completeNodes(answers, next).length;
  const verb = count > 1 ? 'are' : 'is';
  return `${capitalize(fewSegments(log, next.group, count))} ${verb} complete up to ${next.lsn}`;
}

export const explainVcl = (solved: SolvedLog): LogCaption => ({
  headline: `The VCL is ${formatPoint(solved.log, solved.answers.byScls.vcl)}.`,
  detail: `${describeLimit(solved)}, and a write quorum is four.`,
});

/** The papers allow two readings, so both are given whenever they differ. */
function describeOtherReading({ log, answers: { byScls, byCopies } }: SolvedLog) {
  if (byCopies.vcl === byScls.vcl) return undefined;
  return `Counting each record’s copies instead of SCLs, as the 2018 paper’s Figure 3 does, gives VCL ${formatPoint(log, byCopies.vcl)} and VDL ${formatPoint(log, byCopies.vdl)}.`;
}

export function explainVdl(solved: SolvedLog): LogCaption {
  const { log, answers } = solved;
  const { vcl, vdl } = answers.byScls;
  const end =
    vdl === null
      ? 'no mini-transaction ends within it'
      : `the last mini-transaction within it ends at ${vdl}`;
  const ending = vcl === vdl ? 'which ends a mini-transaction' : `and ${end}`;
  return {
    headline:
      vdl === null ? 'None of these records is durable.' : `The log is durable up to ${vdl}.`,
    detail: `${describeLimit(solved)}, so the VCL is ${formatPoint(log, vcl)}${vcl === null ? '' : `, ${ending}`}.`,
    remark: describeOtherReading(solved),
  };
}

function describeFewReplies(log: EditedLog, silent: readonly Segment[], group: GroupId): string {
  const count = NODES.length - silent.filter((each) => each.group === group).length;
  return `${capitalize(fewSegments(log, group, count))} ${count > 1 ? 'reply' : 'replies'}`;
}

type Decided = Extract<LogRecovery, { kind: 'decided' }>;

function describeKept(log: EditedLog, { vcl, vdl }: Decided): string {
  const gap = recordAfter(log, vcl);
  const found = gap ? `No reply has ${gap.lsn}` : 'The replies have every record';
  if (!recordAfter(log, vdl)) return `${found}, so nothing is annulled.`;
  const annulled = `${vdl === null ? 'all these records are' : `everything after ${vdl} is`} annulled.`;
  if (vcl === vdl) return `${found}, so ${annulled}`;
  return `${found}, and ${vcl} does not end a mini-transaction, so ${annulled}`;
}

function describeCopies({ copied, vdl }: Decided): string {
  if (vdl === null) return '';
  const nodes = NODES.filter((node) => copied.some((each) => each.node === node));
  if (nodes.length === 0) return ' Four segments already hold what is kept, so nothing is copied.';
  const lacks = plural(nodes.length, 'lacks', 'lack');
  return ` The new writer copies the kept records that ${formatList(nodes)} ${lacks}.`;
}

export function explainRecovery(
  log: EditedLog,
  silent: readonly Segment[],
  recovery: LogRecovery,
): LogCaption {
  const [short] = recovery.shortGroups;
  const replies = short === undefined ? null : describeFewReplies(log, silent, short);
  if (recovery.kind === 'undecided')
    return {
      headline: 'Recovery cannot decide what to keep.',
      detail: `${replies}. Finding every commit takes three, because any three include one of the four that acknowledged it.`,
    };
  const { vdl, vdlByHighestScl } = recovery;
  const rest = replies
    ? ` ${replies}, and reopening for writes takes four.`
    : describeCopies(recovery);
  return {
    headline:
      vdl === null
        ? 'Recovery keeps none of these records.'
        : `Recovery keeps the log up to ${vdl}.`,
    detail: describeKept(log, recovery) + rest,
    remark:
      vdlByHighestScl === vdl
        ? undefined
        : `By the highest SCL alone, the VDL would be ${formatPoint(log, vdlByHighestScl)}. The simulator also merges the replies’ records, and so keeps more. The highest SCL is safe only if the old writer counted SCLs, not each record’s copies.`,
  };
}
