/** The entries of what Aurora did by itself. A key starts with the entry's kind. */

import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { capitalize } from '../../../text/format.ts';
import { nameInRole } from '../../../text/instance-name.ts';
import { describePhases } from '../../failover/phases.ts';
import type { Milestone } from '../cluster/milestones.ts';
import { describeStart } from './action-effects.ts';
import { describeResumption } from './causes.ts';
import { realFailover } from './caveats.ts';
import { consequenceOf, type EntryWords, type Facts, formatTimes, outageAt } from './facts.ts';
import { findLossStart, withLoss } from './losses.ts';
import { describePromotion, describeReturn } from './read-routes.ts';
import { describeRepairs } from './repairs.ts';
import { nameOf } from './titles.ts';

type Words = Pick<
  EntryWords,
  'title' | 'label' | 'consequence' | 'clauses' | 'repeats' | 'machines'
>;

/** Entries with one topic report the same step of the same machines. */
type TopicalEntry = EntryWords & { readonly topic?: string };

const entryOf = (kind: string, { at, subject }: Milestone, words: Words): TopicalEntry => ({
  machines: [subject],
  ...words,
  topic: [kind, words.machines ?? subject].join(),
  key: `${kind}-${subject}-${at.timeUs}`,
  action: null,
  at,
  tone: 'normal',
  isAhead: false,
});

function recoveryEntry(milestone: Milestone, previous: string, facts: Facts): TopicalEntry {
  const { at, subject } = milestone;
  const outage = outageAt(facts, at);
  const writes = outage && describeResumption(outage, at);
  const failover = facts.history.failovers.find(({ toUs }) => toUs === at.timeUs);
  const phases = failover && describePhases(failover.phases);
  if (subject === previous)
    return entryOf('recovery', milestone, {
      title: `${capitalize(nameOf(subject, subject))} recovered`,
      label: 'writer recovered',
      ...consequenceOf(phases, writes ?? 'it reopened the volume'),
    });
  return entryOf('failover', milestone, {
    title: `Aurora failed over to ${subject}`,
    label: `failover to ${subject}`,
    ...consequenceOf(
      phases,
      writes ?? `${subject} became the writer`,
      realFailover(facts),
      ...describePromotion(subject, previous, at, facts),
    ),
  });
}

function instanceEntries(facts: Facts): readonly TopicalEntry[] {
  const { history } = facts;
  let { writer } = history.states[0];
  const down = new Set<string>();
  return history.milestones.flatMap((milestone) => {
    const { kind, subject, at } = milestone;
    if (!isInstanceId(subject)) return [];
    const previous = writer;
    if (kind === 'down') down.add(subject);
    if (kind === 'opened') {
      writer = subject;
      const entry = recoveryEntry(milestone, previous, facts);
      return withLoss(entry, findLossStart(at, facts), at, facts);
    }
    if (kind === 'fell-behind')
      return entryOf('lag', milestone, {
        title: `${nameInRole('Replica', subject)} fell too far behind`,
        label: `${subject} fell behind`,
        ...consequenceOf('it had to restart', 'commits do not wait for it'),
      });
    if (
      kind !== 'restarting' ||
      !down.delete(subject) ||
      history.actBefore(at)?.at.timeUs === at.timeUs
    )
      return [];
    return entryOf('restart', milestone, {
      title: `Aurora restarted ${nameOf(subject, writer)}`,
      label: `${subject} restarted`,
      ...consequenceOf(describeStart(subject, at, history), describeReturn([subject], at, facts)),
    });
  });
}

const launchEntry = (milestone: Milestone): TopicalEntry =>
  entryOf('launch', milestone, {
    title: `Aurora began a failover to ${milestone.subject}`,
    label: `waiting for ${milestone.subject}`,
    ...consequenceOf(`${milestone.subject} is a new instance, and must start first`),
  });

export const listAuroraEntries = (facts: Facts): readonly TopicalEntry[] => [
  ...instanceEntries(facts),
  ...facts.history.milestones.filter(({ kind }) => kind === 'launching').map(launchEntry),
  ...describeRepairs(facts).map(({ first, at, ...words }) => ({
    ...entryOf('repair', first, words),
    at,
    since: first.at,
  })),
];

/** Folds each streak of Aurora's entries with one topic into its first. */
export function foldAuroraEntries(entries: readonly TopicalEntry[]): readonly EntryWords[] {
  const folded: { entry: EntryWords; count: number }[] = [];
  const sinceAction = new Map<string, (typeof folded)[number]>();
  for (const { topic, ...entry } of entries) {
    if (entry.action) sinceAction.clear();
    const same = sinceAction.get(topic ?? entry.key) ?? { entry, count: 0 };
    if (same.count++ === 0) folded.push(same);
    sinceAction.set(topic ?? entry.key, same);
  }
  return folded.map(({ entry, count }) =>
    count > 1
      ? {
          ...entry,
          repeats: count * (entry.repeats ?? 1),
          title: `${entry.title} ${formatTimes(count)}`,
        }
      : entry,
  );
}
