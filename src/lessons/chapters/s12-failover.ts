import {
  insertOrderStatement,
  selectAllOrdersStatement,
  sqlAct,
  userSessionId,
} from '../../scenario/demonstrations/demonstration.ts';
import { partitionAct } from '../../sim/aurora/script-builders.ts';
import { DNS_DELAY_TEXT, PUBLISHED_FAILOVER } from '../../text/failover-time.ts';
import { TAKEOVER, WRITER_DOWN } from '../captions/library/failover.ts';
import { type Chapter, quiz } from './model/step.ts';
import { COMMIT_RETURNED } from './setup/commits.ts';
import { epochNotes } from './setup/epoch-notes.ts';
import { insertOrder } from './setup/lesson-acts.ts';
import { idleClusterOpening, openingAfterActs } from './setup/openings.ts';

/** R1 has read all orders into its cache. */
const WARM_REPLICA = openingAfterActs(
  idleClusterOpening(),
  [sqlAct(userSessionId(1), 'R1', selectAllOrdersStatement())],
  2.981,
);

export const FAILOVER_CHAPTER: Chapter = {
  id: 's12',
  title: 'Failover',
  minutes: 3,
  question: 'What happens between the writer’s crash and the next commit?',
  opening: openingAfterActs(WARM_REPLICA, [{ op: 'crash', target: 'W' }], 4),
  corrections: ['15'],
  steps: [
    {
      id: 'crash',
      title: 'The writer fails',
      intro: {
        ...WRITER_DOWN.caption({ writer: 'W' }),
        detail:
          'The [[control plane]], which monitors the instances, gets no heartbeat and waits to be sure. Then it promotes a [[read replica|replica]].',
        more: 'Here the [[writer]] sends one heartbeat per second. Promoting a replica is called [[failover]]. AWS picks the one with the best [[promotion tier|tier]]; Redoscope picks the lowest-numbered one.',
      },
      picture: { show: ['services'], hide: ['logs', 'durable line'] },
      action: { label: 'Wait for the failover' },
      until: { noted: { type: 'recovery', instance: 'R1' } },
      outcome: {
        headline: 'R1 was chosen after {noticing}, and restarted for {restart}.',
        detail:
          'A replica runs read-only until it restarts. R2 could answer reads meanwhile; with only one replica, they would stop.',
        subject: {
          parts: ['machine:R1', 'service:control'],
          label: 'restarted as the writer',
          phrase: 'R1 was chosen',
        },
        more: 'The first time counts from the first missed heartbeat, and most of it is the failure detection timeout. A shorter one would trigger a failover on every brief glitch. AWS documents the restart, but both times are Redoscope’s choices.',
      },
      placeholders: {
        noticing: {
          from: { type: 'failover', step: 'detecting' },
          to: { type: 'failover', step: 'promoting' },
        },
        restart: {
          from: { type: 'instance', instance: 'R1', state: 'restarting' },
          to: { type: 'recovery', instance: 'R1' },
        },
      },
      claims: [
        { noted: { type: 'failover', step: 'detecting' } },
        { noted: { type: 'failover', step: 'electing' } },
        { noted: { type: 'failover', step: 'promoting', to: 'R1' } },
        { noted: { type: 'instance', instance: 'R1', state: 'restarting' } },
        { not: { noted: { type: 'instance', instance: 'R2', state: 'restarting' } } },
      ],
      presenterNotes:
        'The heartbeat, the timeouts, and the phases are Redoscope’s choices. AWS has published only the total times, and that an agent on each instance monitors its health (SIGMOD 2017, §5).',
    },
    {
      id: 'recover',
      title: 'Recovery',
      intro: {
        ...TAKEOVER.caption({ writer: 'R1', isRestart: false }),
        claim: { hasWriter: false, notDown: ['R1'] },
        detail:
          'It runs [[crash recovery|recovery]], as any restarted writer does. Its [[buffer cache]] holds only the pages that its clients have read so far.',
        more: 'R1 raises the [[epoch]], queries a [[read quorum]] (3 of 6 segments) in every protection group, and computes the [[volume durable LSN (VDL)|VDL]]. Then it truncates the log above the VDL and opens the volume.',
      },
      picture: { opened: { id: 'R1' } },
      prediction: quiz({
        question: 'What must be copied before R1 can accept writes?',
        choices: {
          'The whole database':
            'That applies when each server has its own disk. Aurora has one shared volume, and R1 already has it open.',
          'The pages that R1 has not cached':
            'An uncached page is read when a query needs it. A writer can start with a cold cache; it is only slower at first.',
          Nothing:
            'The volume is shared. R1 only has to run crash recovery and open the volume for writing.',
        },
        answer: 'Nothing',
      }),
      action: { label: 'Run recovery' },
      until: [
        { check: 'instance', id: 'R1', is: 'writer' },
        { check: 'instance', id: 'R1', is: 'open' },
      ],
      outcome: {
        headline: 'Nothing was copied, and R1 kept its cached pages.',
        detail: 'Recovery took {took}. It read only a few pages that list the open transactions.',
        subject: {
          parts: ['inside:cache'],
          label: 'R1’s cache: still warm',
          phrase: 'its cached pages',
        },
        more: 'The cache is a separate process, so it survives the restart. It is safe to keep: a replica never applies records above the VDL, so no cached page can contain a truncated change (SIGMOD 2017, §4.2.4).',
      },
      placeholders: {
        took: { of: { type: 'volume-opened' }, field: 'tookUs', as: 'duration' },
      },
      claims: [
        { check: 'instance', id: 'R1', is: 'writer' },
        { check: 'epoch', atLeast: 2 },
        { noted: { type: 'page-admitted', instance: 'R1' } },
        { check: 'cached', instance: 'R1', page: 57, is: true },
        { not: { noted: { type: 'copied' } } },
      ],
      presenterNotes:
        'Replicas keep their caches in Aurora MySQL 2.10 and later (Aurora User Guide). The rule that a replica applies nothing above the VDL is from the 2017 paper (§4.2.4); the 2018 paper prints the condition reversed (§3.3).',
    },
    {
      id: 'endpoint',
      title: 'Clients reconnect',
      intro: {
        headline: 'Clients find the writer through the [[cluster endpoint|endpoint]], a DNS name.',
        detail:
          'A failover has ended, so the name must point to R1. Clients may cache the old address for several seconds.',
        subject: {
          parts: ['machine:R1', 'client'],
          label: 'the DNS name must point here',
          phrase: 'point to R1',
        },
      },
      picture: { show: ['services', 'dns'] },
      action: { label: 'Write one row', acts: [insertOrder(7, 'tea')] },
      until: [{ noted: COMMIT_RETURNED }, { check: 'failover', inProgress: false }],
      outcome: {
        headline: 'The row committed on R1, and the failover is complete.',
        detail: `Real failovers are ${PUBLISHED_FAILOVER.range}. None of that time is spent loading data, because the volume is shared.`,
        subject: {
          parts: ['machine:R1', 'client', 'count'],
          label: 'the new writer',
          phrase: 'committed on R1',
        },
        more: `Those times are from the Aurora User Guide (June 2023). This run’s clients did not wait for the name to change. ${DNS_DELAY_TEXT}`,
      },
      claims: [
        { check: 'instance', id: 'R1', is: 'writer' },
        { noted: { type: 'endpoint', writer: 'R1' } },
        { noted: { type: 'failover', step: 'done' } },
        { noted: COMMIT_RETURNED },
        { not: { noted: { type: 'copied' } } },
      ],
      presenterNotes:
        'List the phases on the board: detection, choosing a replica, its restart, recovery, and reconnection.',
    },
    {
      id: 'zombie',
      title: 'The old writer',
      intro: {
        headline: 'In this new run, the old writer is still running.',
        detail:
          'A partition hid it from the control plane, so R1 was promoted. It can still reach storage, and acts as the writer: a [[zombie]].',
        subject: {
          parts: ['machine:W'],
          label: 'replaced, but still running',
          phrase: 'still running',
        },
        more: 'The partition also separates it from the replicas, but one client is still connected to it.',
      },
      group: 1,
      picture: (view) => ({
        show: ['epochs'],
        hide: ['logs', 'durable line', 'services'],
        notes: epochNotes(view),
      }),
      opening: openingAfterActs(
        idleClusterOpening(),
        [partitionAct(['W'], ['control']), partitionAct(['control', 'R1', 'R2'], ['W'])],
        18_100,
      ),
      action: {
        label: 'Write on the old writer',
        acts: [sqlAct(userSessionId(1), 'W', insertOrderStatement(8, 'zombie'))],
      },
      until: { noted: { type: 'fenced', instance: 'W' } },
      outcome: {
        headline: 'The segments rejected the old writer’s stale epoch.',
        detail:
          'It sent [[epoch]] {presented}, and they are at epoch {known}. After this [[fencing]], it commits nothing and restarts as a replica.',
        subject: {
          parts: ['machine:W', 'nodes'],
          label: 'the old writer: fenced',
          phrase: 'rejected',
        },
        more: 'At least three of six segments in every protection group have adopted R1’s epoch, so the old writer can never reach a write quorum again. R1 did not have to contact it, or wait for a lease to expire.',
      },
      placeholders: {
        known: { of: { type: 'refused', sender: 'W' }, field: 'known', as: 'name' },
        presented: { of: { type: 'refused', sender: 'W' }, field: 'presented', as: 'name' },
      },
      claims: [
        { noted: { type: 'refused', sender: 'W', reason: 'stale-volume-epoch' } },
        { not: { noted: COMMIT_RETURNED } },
        { check: 'instance', id: 'W', is: 'replica' },
        { check: 'epoch', atLeast: 2 },
      ],
      presenterNotes:
        'Ask what using a lease would cost. Answer: every failover would have to wait for it to expire.',
    },
  ],
};
