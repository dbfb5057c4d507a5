import { downComponentNames, segmentAvailabilityText } from '../../app/selectors/cluster-text.ts';
import { escapeXml } from '../../graphics/render/escape-xml.ts';
import { glossaryAnchor, isTermKey } from '../../lessons/glossary/glossary.ts';
import { type ProseToken, parseProse } from '../../lessons/glossary/prose.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { formatCount, formatList } from '../../text/format.ts';
import { NODE_NAME } from '../../text/node-names.ts';

const NO_FIGURES: ReadonlyMap<string, string> = new Map();

/**
 * Converts story text to HTML. Marked terms become glossary links, and placeholders are replaced
 * with the run's values in `figures`.
 */
export const proseHtml = (text: string, figures = NO_FIGURES): string =>
  parseProse(text)
    .map((piece) => pieceHtml(piece, figures))
    .join('');

function pieceHtml(piece: ProseToken, figures: ReadonlyMap<string, string>): string {
  if (piece.kind === 'text')
    return escapeXml(piece.text).replace(
      new RegExp(NODE_NAME, 'g'),
      '<bdi translate="no">$1</bdi>',
    );
  if (piece.kind === 'term') {
    const html = escapeXml(piece.text);
    return isTermKey(piece.term)
      ? `<a class="term" href="#${glossaryAnchor(piece.term)}">${html}</a>`
      : html;
  }
  const value = figures.get(piece.name);
  if (value === undefined) throw new Error(`The run produced no value for {${piece.name}}.`);
  return `<b class="value">${escapeXml(value)}</b>`;
}

/** Returns alt text that describes the cluster's state. */
export function clusterAltText(view: ClusterView): string {
  const { groups, volume, flights, instances } = view;
  const degraded = groups
    .filter(({ healthy, copies }) => healthy < copies)
    .map(segmentAvailabilityText);
  const down = downComponentNames(view);
  const waiting = instances.reduce((sum, { waitingCommits }) => sum + waitingCommits.length, 0);
  const { vdl, allocated } = volume;
  return [
    down.length > 0 ? `Down: ${formatList(down)}.` : 'Everything is up.',
    degraded.length > 0
      ? `${formatList(degraded)}.`
      : 'Every protection group has all its segments.',
    `The durable LSN (VDL) is ${vdl}, and the latest LSN is ${allocated}.`,
    `${formatCount(waiting, 'commit is', 'commits are')} waiting.`,
    `${formatCount(flights.length, 'message is', 'messages are')} in flight.`,
  ].join(' ');
}
