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
      intro:
        'A new writer locks out the old one by raising the [[epoch]], a number that every request carries. Chapter 11 did that first. The 2018 paper (§2.4) describes another order: ask the [[segments|segment]] how far the log is complete, truncate the rest, and only then raise the epoch. [[Replica|replica]] R1 is being promoted in that order, slowly, while writer W is still running.',
      view: 'cluster',
      focus: ['instance:R1', 'instance:W'],
      action: { label: 'Run the simulation', autoplay: true },
      until: { noted: { type: 'recovery', phase: 'truncating' } },
      hint: 'Press Space.',
      outcome:
        'All six segments replied, and R1 has decided where to truncate the log. But none of them has seen a new epoch, so they all still accept writes from W.',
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
      intro:
        'W knows nothing about the promotion, and its clients are still connected. R1 is working from replies that are already slightly out of date, and no segment has the new [[epoch]] yet. Write a row on W now.',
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
      action: { label: 'Write one row', acts: [insertOrder(7, 'tea')], autoplay: true },
      until: { noted: { type: 'commit-returned' } },
      hint: 'Press W before R1 sends the new epoch.',
      outcome:
        'Four segments acknowledged the records, a [[write quorum]], so W replied “committed” after {waited}. W followed the protocol correctly.',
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
      intro:
        'R1 continues from the replies that it has. It records the [[truncation range|truncated]], the LSNs to be discarded, and only then sends the segments the new epoch. Run the simulation.',
      view: 'log',
      focus: ['instance:R1', 'group:0'],
      action: { label: 'Run the simulation', autoplay: true },
      until: { violated: 'I13' },
      hint: 'Press Space. If no violation appears, the row was written too late: go back one step.',
      outcome:
        'The row’s records are inside the truncation range, so they are discarded. The checker reports a violation of [[invariant]] I13: an acknowledged commit was lost. This order is harmless if the old writer is dead, but it can lose data if the old writer is still running.',
      claims: [{ noted: { type: 'range-recorded' } }],
      presenterNotes:
        'In this model, a committed record is lost in 22 of the 216 possible orders of message arrival. With fencing first, it is lost in none of the 64 possible orders.',
    },
    {
      id: 'promise',
      title: 'Fence with the query',
      intro:
        'Here is the same cluster with the order that Redoscope normally uses, as in chapter 11. R1 raises the [[epoch]] first and includes it in its query. Each segment adopts the new epoch as it replies, and rejects all older epochs from then on.',
      view: 'cluster',
      focus: ['instance:R1', 'group:0'],
      opening: slowReplicaOpening([]),
      action: {
        label: 'Promote R1',
        acts: [{ op: 'promote', target: 'R1' }],
        autoplay: true,
      },
      until: { noted: { type: 'recovery', phase: 'truncating' } },
      hint: 'Select R1, press M for its actions, and choose “Promote R1 to writer”. Then let the simulation run.',
      outcome:
        'The same six segments replied, and recovery has reached the same stage. But this time every segment adopted the new epoch when it replied. W does not know that yet.',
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
      intro:
        'Write the same row on W, at the same moment. It needs a [[write quorum]] of four, and any four segments overlap the [[read quorum]] of three that replied to R1. Will it get four acks?',
      view: 'cluster',
      focus: ['instance:W', 'group:0'],
      action: { label: 'Write one row', acts: [insertOrder(7, 'tea')], autoplay: true },
      until: { noted: { type: 'fenced', instance: 'W' } },
      hint: 'Press W, then let the simulation run.',
      outcome:
        'No. The segments rejected the records because of their old epoch, which is how W learned that it is [[fenced|fencing]]. Its client was never told “committed”, so no acknowledged commit is lost. The client can check with the new writer.',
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
