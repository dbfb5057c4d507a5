/** The text of a report. Its sentences contain no identifiers, because exports repeat the headline. */

import { compareCandidates, listInstances } from '../../analysis/drill/capacity.ts';
import { type ImportedCluster, instanceIdAt } from '../../analysis/drill/cluster.ts';
import type { DrillResult } from '../../analysis/drill/drill-runner.ts';
import { neutralizeControlCharacters } from '../../analysis/drill/fix-commands.ts';
import { summarizeUndecided } from '../../analysis/drill/undecided.ts';
import type { ActorId } from '../../sim/engine/effect.ts';
import { formatCount, formatList } from '../../text/format.ts';
import type { Report } from './report.ts';

/** A little longer than any identifier that RDS accepts. */
const MAX_NAME_LENGTH = 80;

/** Makes one of the user's names safe to show. Returns '' if there is none. */
export const displayName = (name: string | null | undefined = ''): string =>
  neutralizeControlCharacters(
    name && name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH)}…` : (name ?? ''),
  );

/** Shortens a name from the front, because a cluster's identifiers usually share their beginning. */
export function shortenName(name: string, fits: (text: string) => boolean): string {
  let text = name;
  for (let start = 1; start < name.length && !fits(text); start++) text = `…${name.slice(start)}`;
  return text;
}

/** Names the size that the input states, which is not always the one that the drills simulate. */
export function describeSize(
  { topology, serverless, assumed }: ImportedCluster,
  id: ActorId,
): string {
  if (serverless.ids.includes(id)) return 'serverless';
  const size = topology.find((_, index) => instanceIdAt(index) === id)?.size;
  return size === undefined || assumed.sizes.includes(id) ? 'size unknown' : size;
}

/** Says which reader a failover would promote. */
function describeFailoverOrder(cluster: ImportedCluster): string {
  const [writer] = listInstances(cluster.topology);
  const ids = writer ? compareCandidates(cluster, writer).map(({ id }) => id) : [];
  if (ids.length === 1) return `A failover would promote ${ids[0]}.`;
  const readers = ids.length > 3 ? formatCount(ids.length, 'reader') : formatList(ids);
  return `${readers} are tied for first in line, so AWS may promote ${ids.length === 2 ? 'either' : 'any of them'}.`;
}

/** Returns the headline and the line under it: the first finding, the undecided checks, or neither. */
export function summarize({ cluster, findings, undecided, fixes }: Report) {
  const [finding] = findings;
  if (finding) return finding;
  if (undecided.length > 0) return summarizeUndecided(undecided);
  const changes = formatList(fixes.map(({ change }) => change));
  return {
    headline:
      fixes.length > 0
        ? `With ${changes}, no finding remains.`
        : 'No weaknesses found in your topology.',
    detail: `Your instances span Availability Zones, and no smaller one is first in line. ${describeFailoverOrder(cluster)}`,
  };
}

export function formatPromoted(
  { promoted, recovered, drill }: DrillResult,
  cluster: ImportedCluster,
): string {
  if (promoted !== null) return `${promoted} · ${describeSize(cluster, promoted)}`;
  if (!recovered) return 'No instance left';
  return drill.published === null ? 'No failover' : 'Writer recreated';
}

/** An outage that outlasted the drill has only a lower bound. */
export const formatOutage = ({ writeOutageMs, recovered }: DrillResult): string =>
  `${recovered ? '' : 'Over '}${Math.round(writeOutageMs / 1_000)} s`;

/** Summarizes the drills once all have ended. */
export function describeResults(results: readonly DrillResult[]): string {
  const lost = results.reduce((sum, { lostCommits }) => sum + lostCommits, 0);
  const stuck = results.filter(({ recovered }) => !recovered).length;
  const longestMs = Math.max(...results.map(({ writeOutageMs }) => writeOutageMs));
  const outage =
    stuck > 0
      ? `In ${stuck} of them, writes did not resume.`
      : `Writes stopped for at most ${Math.round(longestMs / 1_000)} simulated seconds.`;
  const commits = lost === 0 ? 'none' : `${lost}`;
  return `${results.length} drills finished. ${outage} Acknowledged commits lost: ${commits}.`;
}
