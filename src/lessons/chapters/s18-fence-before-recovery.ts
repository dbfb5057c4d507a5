import type { ClusterOptions } from '../../analysis/cluster/options.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import { type Chapter, quiz, stepsWith } from './model/step.ts';
import { COMMIT_RETURNED, COMMIT_WAIT } from './setup/commits.ts';
import { epochNotes } from './setup/epoch-notes.ts';
import { insertOrder } from './setup/lesson-acts.ts';
import { openingWithTimedActs, SINGLE_GROUP_CONFIG } from './setup/openings.ts';

/**
 * Opens `atMs` into a run with one protection group, whose only replica is promoted at 5 ms and then
 * restarts for 11 s. It is slowed down so that the reader can act between the steps of its recovery.
 */
const slowPromotionOpening = (mutations: readonly MutationName[], atMs: number) =>
  openingWithTimedActs(
    { ...SINGLE_GROUP_CONFIG, replicas: 1, mutations },
    [
      [1, { op: 'slow', target: 'R1', on: true }],
      [5, { op: 'promote', target: 'R1' }],
    ],
    atMs,
  );

const epochsPicture = (view: ClusterView): ClusterOptions => ({
  show: ['axis', 'epochs'],
  hide: ['services', 'scls', 'mtrs'],
  notes: epochNotes(view),
});

export const FENCE_BEFORE_RECOVERY_CHAPTER: Chapter = {
  id: 's18',
  title: 'When to fence the old writer',
  minutes: 3,
  question: 'Should recovery fence the old writer before or after it queries the segments?',
  opening: slowPromotionOpening(['epoch-after-recovery-read'], 11_035),
  corrections: [],
  steps: stepsWith({ picture: epochsPicture }, [
    {
      id: 'ask',
      title: 'Query first, fence later',
      intro: {
        headline: 'R1 is taking over while the old writer still runs.',
        detail:
          'In this run, R1 asks the [[segments|segment]] where the log ends first. It raises the [[epoch]], which locks out the old writer, last.',
        subject: {
          parts: ['machine:R1', 'machine:W'],
          label: 'the next writer',
          phrase: 'R1 is taking over',
        },
        more: 'R1 has restarted as the writer. Redoscope normally raises the epoch first. The 2018 paper (§2.4) describes another order: ask the segments how far the log is complete, truncate the rest, and only then raise the epoch. [[Replica|replica]] R1 is slowed down, so that you can act between those steps.',
      },
      action: { label: 'Query the segments' },
      until: { noted: { type: 'recovery', phase: 'truncating' } },
      outcome: {
        headline: 'R1 has decided where the log ends, but fenced nothing.',
        detail:
          'All six segments replied. None has seen a new epoch, so they all still accept the old writer’s records.',
        subject: {
          parts: ['nodes'],
          label: 'still accept the old writer',
          phrase: 'they all still accept',
        },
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
      title: 'A late write',
      intro: {
        headline: 'The old writer’s clients are still connected.',
        detail:
          'The old writer has not been notified of the promotion, and one of its clients is about to insert a row.',
        subject: {
          parts: ['machine:W', 'client'],
          label: 'the old writer',
          phrase: 'still connected',
        },
      },
      group: 0,
      prediction: quiz({
        question: 'What happens to a row written on the old writer now?',
        choices: {
          'Storage rejects it':
            'Storage would reject it if it had the new epoch. In this order, R1 has not sent it yet.',
          'It is committed and then lost':
            'Four segments acknowledge it, and the old writer replies “committed”. But R1 has already decided to truncate the log below it.',
          'It is committed, and R1 finds it':
            'R1 has already queried the segments and will not do so again. The row arrived too late for that.',
        },
        answer: 'It is committed and then lost',
      }),
      action: { label: 'Write on the old writer', acts: [insertOrder(7, 'tea')] },
      until: { noted: COMMIT_RETURNED },
      outcome: {
        headline: 'The old writer got four acks and replied “committed”.',
        detail:
          'It followed the protocol, and reached a [[write quorum]] in {waited}. But the row lies beyond the end that R1 has chosen.',
        subject: {
          parts: ['machine:W', 'records'],
          label: 'the old writer: not fenced',
          phrase: 'replied “committed”',
        },
      },
      placeholders: { waited: COMMIT_WAIT },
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
        headline: 'R1 continues from replies that are now out of date.',
        detail:
          'It records the [[truncation range|truncated]], the LSNs to discard. Only then does it send the segments the new epoch.',
        subject: {
          parts: ['machine:R1'],
          label: 'unaware of the last commit',
          phrase: 'out of date',
        },
      },
      group: 0,
      action: { label: 'Continue the recovery' },
      until: { violated: 'I13' },
      outcome: {
        headline: 'Fencing last lost an acknowledged commit.',
        detail:
          'The row’s records are inside the truncation range, so they are discarded. This order is safe only if the old writer is dead.',
        subject: {
          parts: ['records'],
          label: 'a committed row is lost',
          phrase: 'The row’s records',
        },
        more: 'The checker reports a violation of [[invariant]] I13: acknowledged commits must survive recovery.',
      },
      claims: [{ noted: { type: 'range-recorded' } }],
      presenterNotes:
        'In this model, a committed record is lost in 22 of the 216 possible orders of message arrival. With fencing first, it is lost in none of the 64 possible orders.',
    },
    {
      id: 'promise',
      title: 'Fence with the query',
      intro: {
        headline: 'Now the same cluster runs in the safe order.',
        detail:
          'R1 raises the [[epoch]] first, and includes it in its query. Each segment adopts it as it replies.',
        subject: {
          parts: ['machine:R1'],
          label: 'will raise the epoch first',
          phrase: 'the safe order',
        },
        more: 'This is the order that Redoscope normally uses. A segment rejects all older epochs from then on.',
      },
      group: 0,
      opening: slowPromotionOpening([], 11_019),
      action: { label: 'Query the segments' },
      until: { noted: { type: 'recovery', phase: 'truncating' } },
      outcome: {
        headline: 'This time, the query itself fenced the old writer.',
        detail:
          'Recovery is at the same stage, but all six segments have the new epoch. The old writer has not noticed yet.',
        subject: {
          parts: ['nodes'],
          label: 'new epoch: old writer locked out',
          phrase: 'the query itself',
        },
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
        headline: 'The old writer gets the same row at the same moment.',
        detail:
          'It needs a [[write quorum]] of four. Any four segments overlap the [[read quorum]] that replied to R1. Will it get four acks?',
        subject: { parts: ['machine:W'], label: 'the old writer', phrase: 'the same row' },
      },
      group: 0,
      action: { label: 'Write on the old writer', acts: [insertOrder(7, 'tea')] },
      until: { noted: { type: 'fenced', instance: 'W' } },
      outcome: {
        headline: 'The segments rejected the row: its epoch is stale.',
        detail:
          'The old writer is [[fenced|fencing]]. Its client was never told “committed”, so no acknowledged commit is lost.',
        subject: {
          parts: ['machine:W', 'nodes'],
          label: 'the old writer: fenced',
          phrase: 'rejected the row',
        },
        more: 'The rejection is how the old writer learned of the promotion. Its client can check with the new writer whether the row exists.',
      },
      claims: [
        { noted: { type: 'refused', sender: 'W' } },
        { not: { noted: COMMIT_RETURNED } },
        { not: { violated: 'I13' } },
      ],
      presenterNotes:
        'Getting no reply is not the same as getting an error: the client has to find out whether its write committed.',
    },
  ]),
};
