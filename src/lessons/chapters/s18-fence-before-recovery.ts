import { NO_FAILURE_DETECTION } from '../../scenario/demonstrations/demonstration.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { insertOrder } from '../setup/lesson-acts.ts';
import { openingAfterActs, openingWithTimedActs } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

/**
 * An opening with one protection group and one replica. The replica is slowed down so that the
 * reader can act between the steps of its recovery.
 */
const slowReplicaOpening = (mutations: readonly MutationName[]) =>
  openingWithTimedActs(
    {
      ...NO_FAILURE_DETECTION,
      replicas: 1,
      groups: 1,
      maxGroups: 1,
      pagesPerGroup: 31,
      hostsPerZone: 2,
      backupEveryUs: 0,
      scrubEveryUs: 0,
      mutations,
    },
    [[1, { op: 'slow', target: 'R1', on: true }]],
    5,
  );

export const FENCE_BEFORE_RECOVERY_CHAPTER: Chapter = {
  id: 's18',
  title: 'When to fence the old writer',
  minutes: 3,
  question: 'Should recovery fence the old writer before or after it queries the segments?',
  opening: openingAfterActs(
    slowReplicaOpening(['epoch-after-recovery-read']),
    [{ op: 'promote', target: 'R1' }],
    22,
  ),
  corrections: [],
  steps: [
    {
      id: 'ask',
      title: 'Query first, fence later',
      intro: {
        headline:
          'A new writer locks out the old one by raising the [[epoch]], a number that every request carries.',
        detail: 'Chapter 11 did that first.',
        more: 'The 2018 paper (§2.4) describes another order: ask the [[segments|segment]] how far the log is complete, truncate the rest, and only then raise the epoch. [[Replica|replica]] R1 is being promoted in that order, slowly, while writer W is still running.',
      },
      view: 'cluster',
      focus: ['instance:R1', 'instance:W'],
      action: { label: 'Run the simulation' },
      until: { noted: { type: 'recovery', phase: 'truncating' } },
      outcome: {
        headline: 'All six segments replied, and R1 has decided where to truncate the log.',
        detail: 'But none of them has seen a new epoch, so they all still accept writes from W.',
      },
      claims: [
        { noted: { type: 'recovery-answered', instance: 'R1' }, times: 6 },
        { not: { noted: { type: 'epoch-adopted' } } },
        { check: 'instance', id: 'W', is: 'open' },
      ],
      presenterNotes: 'Pause here, and ask the audience what W can still do.',
    },
    {
      id: 'commit',
      title: 'The old writer takes a write',
      intro: {
        headline: 'W knows nothing about the promotion, and its clients are still connected.',
        detail:
          'R1 is working from replies that are already slightly out of date, and no segment has the new [[epoch]] yet.',
        more: 'Write a row on W now.',
      },
      view: 'cluster',
      focus: ['instance:W', 'group:0'],
      prediction: {
        question: 'What happens to the row?',
        choices: [
          {
            text: 'Storage rejects it',
            feedback:
              'Storage would reject it if it had the new epoch. In this order, R1 has not sent it yet.',
          },
          {
            text: 'It is committed and then lost',
            correct: true,
            feedback:
              'Four segments acknowledge it, and W replies “committed”. But R1 has already decided to truncate the log below it.',
          },
          {
            text: 'It is committed, and R1 finds it',
            feedback:
              'R1 has already queried the segments and will not do so again. The row arrived too late for that.',
          },
        ],
      },
      action: { label: 'Write one row', acts: [insertOrder(7, 'tea')] },
      until: { noted: { type: 'commit-returned' } },
      outcome: {
        headline:
          'Four segments acknowledged the records, a [[write quorum]], so W replied “committed” after {waited}. W followed the protocol correctly.',
        detail: '',
      },
      placeholders: {
        waited: { of: { type: 'commit-returned' }, field: 'waitedUs', as: 'duration' },
      },
      claims: [
        { noted: { type: 'acked', copies: 4 } },
        { not: { noted: { type: 'refused' } } },
        { not: { noted: { type: 'volume-opened' } } },
      ],
      presenterNotes:
        'The commit is correct as far as W can tell. No single component has done anything wrong.',
    },
    {
      id: 'lost',
      title: 'The truncation',
      intro: {
        headline: 'R1 continues from the replies that it has.',
        detail:
          'It records the [[truncation range|truncated]], the LSNs to be discarded, and only then sends the segments the new epoch.',
        more: 'Run the simulation.',
      },
      view: 'log',
      focus: ['instance:R1', 'group:0'],
      action: { label: 'Run the simulation' },
      until: { violated: 'I13' },
      outcome: {
        headline: 'The row’s records are inside the truncation range, so they are discarded.',
        detail:
          'The checker reports a violation of [[invariant]] I13: an acknowledged commit was lost.',
        more: 'This order is harmless if the old writer is dead, but it can lose data if the old writer is still running.',
      },
      claims: [{ noted: { type: 'range-recorded' } }],
      presenterNotes:
        'In this model, a committed record is lost in 22 of the 216 possible orders of message arrival. With fencing first, it is lost in none of the 64 possible orders.',
    },
    {
      id: 'promise',
      title: 'Fence with the query',
      intro: {
        headline:
          'Here is the same cluster with the order that Redoscope normally uses, as in chapter 11.',
        detail: 'R1 raises the [[epoch]] first and includes it in its query.',
        more: 'Each segment adopts the new epoch as it replies, and rejects all older epochs from then on.',
      },
      view: 'cluster',
      focus: ['instance:R1', 'group:0'],
      opening: slowReplicaOpening([]),
      action: {
        label: 'Promote R1',
        acts: [{ op: 'promote', target: 'R1' }],
      },
      until: { noted: { type: 'recovery', phase: 'truncating' } },
      outcome: {
        headline: 'The same six segments replied, and recovery has reached the same stage.',
        detail: 'But this time every segment adopted the new epoch when it replied.',
        more: 'W does not know that yet.',
      },
      claims: [
        { noted: { type: 'epoch-adopted' }, times: 6 },
        { check: 'instance', id: 'W', is: 'zombie' },
        { not: { noted: { type: 'fenced' } } },
      ],
      presenterNotes: 'Compare the segments’ epochs with those at the end of the first step.',
    },
    {
      id: 'refused',
      title: 'The same write again',
      intro: {
        headline: 'Write the same row on W, at the same moment.',
        detail:
          'It needs a [[write quorum]] of four, and any four segments overlap the [[read quorum]] of three that replied to R1.',
        more: 'Will it get four acks?',
      },
      view: 'cluster',
      focus: ['instance:W', 'group:0'],
      action: { label: 'Write one row', acts: [insertOrder(7, 'tea')] },
      until: { noted: { type: 'fenced', instance: 'W' } },
      outcome: {
        headline: 'No.',
        detail:
          'The segments rejected the records because of their old epoch, which is how W learned that it is [[fenced|fencing]].',
        more: 'Its client was never told “committed”, so no acknowledged commit is lost. The client can check with the new writer.',
      },
      claims: [
        { noted: { type: 'refused', sender: 'W' } },
        { not: { noted: { type: 'commit-returned' } } },
        { not: { violated: 'I13' } },
      ],
      presenterNotes:
        'Getting no reply is not the same as getting an error: the client has to find out whether its write committed.',
    },
  ],
};
