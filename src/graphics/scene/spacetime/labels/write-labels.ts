/** Labels the followed write with its word, its acks and the copies that missed it. */
import { min } from 'd3-array';
import type { FollowedWrite } from '../../../../analysis/spacetime/messages/followed-write.ts';
import { formatCount } from '../../../../text/format.ts';
import { quoteWord } from '../../../../text/word.ts';
import type { SceneColors } from '../../theme/scene-colors.ts';
import { quorumBadgeRadiusPx } from '../draw-write.ts';
import type { SpacetimeLayout } from '../spacetime-types.ts';
import type { LaneLabel } from './place-labels.ts';

function quorumLabel(
  colors: SceneColors,
  { lanes, options, xOf }: SpacetimeLayout,
  { commit, ackCount }: FollowedWrite,
): LaneLabel {
  const { durableUs, quorumUs, interruptedUs, instance } = commit;
  const acks = formatCount(ackCount, 'ack');
  const pending =
    quorumUs === null ? `${acks}: no quorum${interruptedUs === null ? ' yet' : ''}` : acks;
  return {
    id: 'quorum',
    texts: [durableUs === null ? pending : `${acks}: durable`],
    x: xOf(durableUs ?? interruptedUs ?? options.nowUs),
    y: lanes.forActor(instance)?.y ?? 0,
    fill: durableUs === null ? colors.text : colors.ackText,
    clearancePx: durableUs === null ? 8 : quorumBadgeRadiusPx(lanes) + 1,
    isBold: true,
  };
}

interface WriteNote {
  readonly actor: string;
  readonly us: number;
  readonly texts: readonly string[];
  readonly color?: 'text' | 'ackText' | 'failText';
}

const nameOf = ({ value }: FollowedWrite): string =>
  value === null ? 'the write' : quoteWord(value);

/** An excerpt has its own notes for the client, and for what a copy missed. */
function* resultNotes(
  { options: { marked }, fromUs }: SpacetimeLayout,
  write: FollowedWrite,
): Iterable<WriteNote> {
  const { commit, value, query, reply, roundTrips } = write;
  const word = nameOf(write);
  const own = marked?.txn === commit.txn ? marked.label : null;
  yield {
    actor: query?.from ?? commit.instance,
    us: Math.max(fromUs + 1, query?.sentUs ?? commit.closedUs),
    texts: [own && value !== null ? `${own} ${word}` : (own ?? write.name)],
    color: 'text',
  };
  if (reply && !reply.isMissed)
    yield { actor: reply.to, us: reply.dueUs, texts: ['committed'], color: 'ackText' };
  for (const { redo } of roundTrips)
    if (redo?.isMissed)
      yield { actor: redo.to, us: redo.dueUs, texts: [`missed ${word}`], color: 'failText' };
}

/** Names the first ack or, before a long wait, counts the acks that were not enough. */
function* ackNotes({ history }: SpacetimeLayout, { commit }: FollowedWrite): Iterable<WriteNote> {
  const { acks, quorumUs, instance: actor } = commit;
  const us = acks[0]?.atUs;
  if (us === undefined) return;
  const pauseUs = history.activePeriods.find(({ toUs }) => toUs >= us)?.toUs ?? Infinity;
  if (quorumUs === null || quorumUs <= pauseUs) return yield { actor, us, texts: ['ack'] };
  const early = acks.filter(({ atUs }) => atUs <= pauseUs);
  const text = `only ${formatCount(early.length, 'ack')}`;
  yield {
    actor,
    us: early.at(-1)?.atUs ?? us,
    texts: [`${text}: no quorum`, text],
    color: 'failText',
  };
}

function* writeNotes(layout: SpacetimeLayout, write: FollowedWrite): Iterable<WriteNote> {
  const { excerpt, labels } = layout.options;
  yield* (excerpt ? ackNotes : resultNotes)(layout, write);
  if (labels === 'few') return;
  const stored = write.roundTrips.flatMap(({ redo, ack }) => (redo && !redo.isMissed && ack) || []);
  const texts = excerpt ? [`stored ${nameOf(write)}`, 'stored'] : ['stored'];
  for (const { from, sentUs } of excerpt ? stored : stored.slice(-1))
    yield { actor: from, us: sentUs, texts };
  const us = min(write.roundTrips, ({ redo }) => redo?.sentUs);
  if (us !== undefined) yield { actor: write.commit.instance, us, texts: ['redo'] };
}

export function writeLabels(colors: SceneColors, layout: SpacetimeLayout): readonly LaneLabel[] {
  const { write, lanes, options, xOf } = layout;
  if (!write) return [];
  const labels =
    write.commit.acks.length > 0 || options.excerpt ? [quorumLabel(colors, layout, write)] : [];
  for (const { actor, us, texts, color = 'muted' } of writeNotes(layout, write)) {
    const y = lanes.forActor(actor)?.y;
    if (y !== undefined && us <= options.nowUs)
      labels.push({ id: `write ${labels.length}`, texts, x: xOf(us), y, fill: colors[color] });
  }
  return labels;
}
