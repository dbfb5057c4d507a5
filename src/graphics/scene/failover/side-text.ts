/** The words on each side's band. */

import type { Note, Tone, Wordings } from '../../../analysis/cluster/model.ts';
import type {
  AuroraRecording,
  AuroraState,
  FailoverResult,
  MysqlRecording,
  Side,
  SideState,
} from '../../../analysis/failover/model.ts';
import { formatCount, formatNumber, plural } from '../../../text/format.ts';
import { formatSeconds } from '../../../text/time.ts';

export interface CardText {
  readonly names: Wordings;
  /** In large type. */
  readonly figure?: Note;
  /** The most important comes first. */
  readonly notes: readonly Note[];
  /** For screen readers, if the notes need the figure of a running clock. */
  readonly description?: string;
}

export interface SideText {
  /** A name, and a remark on it. */
  readonly title: readonly [string, Wordings];
  readonly heading: Wordings;
  readonly corner: Wordings;
  readonly writer: CardText;
  readonly target: CardText;
}

export const note = (tone: Tone, ...wordings: Wordings): Note => ({ wordings, tone });

/** Returns the failover's result once its target is open. */
const resultSoFar = ({
  state,
  recording,
}: Side<AuroraRecording> | Side<MysqlRecording>): FailoverResult | null =>
  state.target.status === 'open' ? recording.result : null;

const writerText = (name: string, { writer, commits }: SideState): CardText => ({
  names: writer.status === 'down' ? [`${name}, down`, name] : [name],
  notes: [note('ack', formatNumber(commits)), note('plain', plural(commits, 'commit'))],
});

const keptNote = ({ lostCommits }: FailoverResult): Note =>
  lostCommits > 0
    ? note('fail', `${formatCount(lostCommits, 'commit')} lost`, `${lostCommits} lost`)
    : note('plain', 'no commit lost', 'none lost');

function replicaText(side: Side<AuroraRecording>): CardText {
  const [{ status, cachedPages }, result] = [side.state.target, resultSoFar(side)];
  if (result)
    return {
      names: ['New writer'],
      figure: note('ack', 'open'),
      notes: [note('ack', 'nothing to replay', 'no replay'), keptNote(result)],
    };
  if (status === 'standby') return { names: ['Replica'], notes: [note('plain', 'read-only')] };
  const activity =
    status === 'recovering'
      ? note('plain', 'finds the end of the log', 'finds log’s end', 'recovering')
      : note('plain', 'restarting');
  return {
    names: ['Replica'],
    notes: [activity, ...(cachedPages > 0 ? [note('page', 'cache kept')] : [])],
  };
}

function storageHeading({ writer, target, nodes }: AuroraState): Wordings {
  if (writer.status === 'open')
    return [
      'Six storage nodes apply the redo themselves',
      'Storage nodes apply the redo',
      'Storage applies redo',
    ];
  if (target.status === 'open' && nodes.every(({ pile }) => pile.records === 0))
    return [
      'They applied the rest in the background, after Aurora opened',
      'Applied after Aurora opened',
      'Applied after opening',
    ];
  return [
    'Their redo can wait: a node builds a page when asked',
    'Nodes build pages when asked',
    'Pages built when asked',
  ];
}

export const auroraText = (side: Side<AuroraRecording>): SideText => ({
  title: ['Aurora', []],
  heading: storageHeading(side.state),
  corner: ['simulated'],
  writer: writerText('Writer', side.state),
  target: replicaText(side),
});

/** During the replay, the figure is a clock, which is drawn in each frame. */
function standbyText(side: Side<MysqlRecording>): CardText {
  const [{ status }, result] = [side.state.target, resultSoFar(side)];
  if (result)
    return {
      names: ['New primary', 'Primary'],
      figure: note('fail', formatSeconds(result.openUs - result.restartedUs, 1)),
      notes: [note('ack', 'of replay, then open', 'of replay'), keptNote(result)],
    };
  if (status !== 'recovering')
    return {
      names: ['Standby'],
      notes: [note('plain', status === 'standby' ? 'not running' : 'starting')],
    };
  const notes = [note('fail', 'of replay so far', 'of replay'), note('plain', 'still closed')];
  return { names: ['Standby'], notes, description: 'replaying, still closed' };
}

export const mysqlText = (side: Side<MysqlRecording>): SideText => ({
  title: ['MySQL', ['RDS Multi-AZ', 'Multi-AZ']],
  heading: [
    side.state.writer.status === 'open'
      ? 'Its disks cannot apply redo, so the primary writes the pages'
      : 'Its disks cannot apply redo, so the standby must replay it first',
    'Its disks cannot apply redo',
    'Disks apply no redo',
  ],
  corner: [],
  writer: writerText('Primary', side.state),
  target: standbyText(side),
});
