/** The figures that sum up the tracks over the whole run. */

import { greatest, least, rollups, sum } from 'd3-array';
import { memoize } from '../../base/memoize.ts';
import { capitalize, formatNumber } from '../../text/format.ts';
import { formatSpan } from '../../text/time.ts';
import type { Account } from '../account/account.ts';
import type { ReplicaLag } from '../account/machines/machine.ts';
import { formatLength, lengthOf } from '../events/period.ts';
import { describePhases } from '../failover/phases.ts';
import { describeFate } from '../wording/fate.ts';
import { findLongestWait, medianCommitUs, readCommitTime } from './commit-time.ts';
import { copiesStepsOf } from './copies.ts';
import { isFeatured, nameRest } from './featured-instances.ts';
import { findMaxLag } from './replica-lag.ts';

export interface RunFigure {
  readonly label: string;
  readonly value: string;
}

const WAIT_ENDINGS = {
  committed: '',
  answered: '',
  failed: ', then failed',
  unknown: ', no answer',
  waiting: ' so far',
} as const;

function waitFigures(account: Account): readonly RunFigure[] {
  const [medianUs, longest] = [medianCommitUs(account), findLongestWait(account)];
  return [
    {
      label: 'Longest wait',
      value: longest ? formatSpan(longest.waitUs) + WAIT_ENDINGS[longest.outcome] : '–',
    },
    { label: 'Median commit time', value: medianUs === null ? '–' : formatSpan(medianUs) },
  ];
}

/** A client that got no answer never learns its write's fate, but storage settles it. */
function labelUnanswered(fate: Account['unanswered'][number]): string {
  if (['open', 'pending', 'undecided'].includes(fate.storage)) return 'Outcome unknown';
  const { label } = describeFate(fate);
  return `Writes ${label === 'unconfirmed' ? 'kept, but ' : ''}${label}`;
}

function countFigures(account: Account): readonly RunFigure[] {
  const { committed, failed, lost } = account.outcomes;
  const now = readCommitTime(account, account.untilUs);
  const troubles = [
    ['Writes waiting', now.kind === 'waiting' ? now.count : 0],
    ['Writes failed', failed],
    ...rollups(account.unanswered, (same) => same.length, labelUnanswered),
    ['Commits lost', lost],
  ] as const;
  return [['Commits', committed] as const, ...troubles.filter(([, count]) => count > 0)].map(
    ([label, count]) => ({ label, value: formatNumber(count) }),
  );
}

function readFigures({ reads }: Account): readonly RunFigure[] {
  // While some reads succeed, a stop concerns only one replica's clients.
  const stops = reads.filter(
    ({ kind, count, isAbandoned }) => kind === 'stopped' && count === 0 && !isAbandoned,
  );
  const length = formatSpan(sum(stops, lengthOf));
  const last = stops.at(-1);
  return last ? [{ label: 'No reads for', value: length + (last.isOpen ? ' so far' : '') }] : [];
}

/** Says how long writes took, with the caveat that a failover's time needs. */
export function summarizeWaits(account: Account): string {
  const stops = account.writes.filter(({ kind }) => kind === 'stopped');
  const stop = greatest(stops, lengthOf);
  if (stop) {
    const times = stops.length > 1 ? `${stops.length} times, at most ` : '';
    const phases = stop.phases ? ` ${capitalize(describePhases(stop.phases))}.` : '';
    return `Writes stopped ${times}for ${formatLength(stop)}${stop.caveat ? `, ${stop.caveat}` : ''}.${phases}`;
  }
  const [medianUs, longest] = [medianCommitUs(account), findLongestWait(account)];
  if (medianUs === null || !longest) return 'No commits yet.';
  return `The median commit took ${formatSpan(medianUs)}, and the longest wait was ${formatSpan(longest.waitUs)}.`;
}

function lagFigures(account: Account): readonly RunFigure[] {
  const figureOf = (name: string, replicas: readonly ReplicaLag[]): RunFigure => {
    const maxima = replicas.flatMap((replica) => findMaxLag(replica, account.untilUs) ?? []);
    const max = greatest(maxima, ({ lagUs }) => lagUs);
    const value = max ? formatSpan(max.lagUs) + (max.isGrowing ? ' so far' : '') : '–';
    return { label: `Max lag of ${name}`, value };
  };
  const featured = account.replicas.filter(({ id }) => isFeatured(account, id));
  const rest = account.replicas.filter((each) => !featured.includes(each));
  return [
    ...featured.map((replica) => figureOf(replica.id, [replica])),
    ...(rest.length > 0 ? [figureOf(nameRest(rest.length, featured.length > 0), rest)] : []),
  ];
}

export const runFiguresOf = memoize((account: Account): readonly RunFigure[] => {
  const fewest = least(copiesStepsOf(account), ({ count }) => count.left)?.count;
  return [
    ...waitFigures(account),
    ...readFigures(account),
    ...countFigures(account),
    { label: 'Fewest copies up', value: fewest ? `${fewest.left} of ${fewest.copies}` : '–' },
    ...lagFigures(account),
  ];
});
