/** The words on each side's band. */
import type { Note, Tone, Wordings } from '../../../analysis/cluster/model.ts';
import type {
  AuroraRecording,
  FailoverResult,
  InstanceState,
  MysqlRecording,
  ServedPage,
  Side,
  SideState,
} from '../../../analysis/failover/model.ts';
import { formatCount, formatNumber, plural } from '../../../text/format.ts';
import { formatRedo } from '../../../text/redo-size.ts';
import { formatOutage } from './chart-frame.ts';

export interface CardText {
  readonly names: Wordings;
  readonly cache: Note;
  /** The most important comes first. */
  readonly notes: readonly Note[];
}

export interface SideText {
  /** Each is a name, and a remark on it. */
  readonly title: readonly [Wordings, Wordings];
  readonly heading: readonly [Wordings, Wordings];
  /** Takes the heading's place on a phone, where the wires have no labels. */
  readonly shortHeading: Note;
  readonly verdict: Note;
  /** What the pile means for the outage, in lines. It is empty except during the two waits. */
  readonly outlook: readonly Note[];
  readonly writer: CardText;
  readonly target: CardText;
}

const note = (tone: Tone, ...wordings: Wordings): Note => ({ wordings, tone });

/** Returns the failover's result once its target is open. */
export const resultSoFar = ({
  state,
  recording,
}: Side<AuroraRecording> | Side<MysqlRecording>): FailoverResult | null =>
  state.target.status === 'open' ? recording.result : null;

export const isWaiting = ({ writer, target }: SideState): boolean =>
  writer.status === 'down' && (target.status === 'standby' || target.status === 'restarting');

function verdictOf({ writer }: SideState, result: FailoverResult | null): Note {
  if (!result) return writer.status === 'open' ? note('ack', 'open') : note('fail', 'closed');
  const span = formatOutage(result.openUs - result.crashUs);
  return note('ack', `open after ${span}`, `open: ${span}`, span);
}

function writerText(name: string, { writer, commits }: SideState, stall: Note | null): CardText {
  const isDown = writer.status === 'down';
  const unit = plural(commits, 'commit');
  return {
    names: [name],
    cache: isDown ? note('fail', 'down: cache lost', 'down') : note('plain', 'cache'),
    notes: [
      note('ack', formatNumber(commits)),
      note('plain', ...(isDown ? [] : [`${unit} so far`]), unit),
      ...(stall ? [stall] : []),
    ],
  };
}

function outcomeNotes({ commits, lostCommits, openTransactions }: FailoverResult): readonly Note[] {
  const kept =
    lostCommits > 0
      ? note('fail', `${formatCount(lostCommits, 'commit')} lost`, `${lostCommits} lost`)
      : note(
          'ack',
          ...(commits > 1 ? [`all ${formatNumber(commits)} commits kept`] : []),
          'no commit lost',
          'none lost',
        );
  if (openTransactions === 0) return [kept];
  const transactions = formatCount(openTransactions, 'open transaction');
  const undo = [`rolls back ${transactions}`, `rolls back ${openTransactions} unfinished`];
  return [kept, note('plain', ...undo, `rolls back ${openTransactions}`)];
}

function replicaNotes({ status }: InstanceState, result: FailoverResult | null): readonly Note[] {
  if (result) return [note('ack', 'replayed nothing', 'no replay'), ...outcomeNotes(result)];
  if (status === 'standby') return [note('plain', 'running, read-only', 'read-only')];
  if (status === 'recovering')
    return [note('fail', 'finds the end of the log', 'finds log’s end', 'recovering')];
  return [
    note('fail', 'its engine restarts', 'restarting'),
    note('plain', 'to leave read-only mode', 'as the writer'),
  ];
}

const SEPARATE_CACHE = ['cache kept: it is a separate process', 'cache kept: separate process'];

export const describeServedPage = ({ node, page }: ServedPage): Wordings => [
  `${node} builds page ${page} on request`,
  `${node} builds page ${page}`,
];

const storageHeading = (state: SideState): Note =>
  isWaiting(state)
    ? note('ack', 'no replay: applied when read', 'no replay needed')
    : note('plain', 'storage builds its own pages', 'storage builds pages');

export function auroraText(side: Side<AuroraRecording>, served: ServedPage | null): SideText {
  const { state } = side;
  const { id, status, cachedPages } = state.target;
  const result = resultSoFar(side);
  const isKept = status !== 'standby' && cachedPages > 0;
  return {
    title: [['Aurora'], []],
    heading: [
      ['Six storage nodes'],
      [
        'each turns its copy into pages, in the background or on demand',
        'build pages in the background, or on demand',
        'build pages themselves',
        'build pages',
      ],
    ],
    shortHeading: served ? note('page', ...describeServedPage(served)) : storageHeading(state),
    outlook: isWaiting(state)
      ? [
          note('ack', 'no replay needed', 'no replay'),
          note('plain', 'nodes apply these', 'applied'),
          note('plain', 'when a page is read', 'when read'),
        ]
      : [],
    verdict: verdictOf(state, result),
    writer: writerText('Writer', state, null),
    target: {
      names: result ? [`${id}, the new writer`, `Writer ${id}`, id] : [`Replica ${id}`, id],
      cache: isKept
        ? note('page', ...(result ? [] : SEPARATE_CACHE), 'cache kept')
        : note('plain', 'cache'),
      notes: replicaNotes(state.target, result),
    },
  };
}

function standbyNotes(side: Side<MysqlRecording>): readonly Note[] {
  const [{ status }, result] = [side.state.target, resultSoFar(side)];
  if (result) {
    const size = formatRedo(result.replayedRecords * side.recording.recordBytes);
    return [
      note('fail', `replayed ${size} first`, `replayed ${size}`, 'replayed first', 'replayed'),
      ...outcomeNotes(result),
    ];
  }
  if (status === 'standby') return [note('plain', 'MySQL is not running', 'not running')];
  if (status === 'restarting') return [note('fail', 'MySQL starts', 'starting')];
  return [
    note('fail', 'replays the log', 'replaying'),
    note('plain', 'and cannot open until it is done', 'before it can open', 'before it opens'),
  ];
}

export function mysqlText(side: Side<MysqlRecording>): SideText {
  const { state } = side;
  const { target } = state;
  const result = resultSoFar(side);
  const stall = note('fail', 'writes keep waiting', 'writes wait', 'stalls');
  return {
    title: [['MySQL'], ['RDS Multi-AZ', 'Multi-AZ']],
    heading: [
      ['Four mirrored disks'],
      ['each stores a copy of this, and cannot build pages', 'cannot build pages'],
    ],
    shortHeading: note(
      'plain',
      'Multi-AZ disks cannot build pages',
      'Multi-AZ disks build no pages',
      'Multi-AZ disks',
    ),
    verdict: verdictOf(state, result),
    outlook: isWaiting(state)
      ? [
          note('fail', 'must be replayed', 'must replay'),
          note('plain', 'in full, before the', 'all before'),
          note('plain', 'standby can open', 'opening'),
        ]
      : [],
    writer: writerText('Primary', state, state.keepsFilling ? stall : null),
    target: {
      names: result ? ['Standby, now primary', 'New primary', 'Standby'] : ['Standby'],
      cache: note('plain', ...(target.cachedPages > 0 ? ['cache'] : ['empty cache', 'no cache'])),
      notes: standbyNotes(side),
    },
  };
}
