import { busyClusterOpening } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

export const KILL_A_NODE_CHAPTER: Chapter = {
  id: 's00',
  title: 'Kill a node',
  minutes: 1,
  question: 'What does one failed node mean for a larger cluster?',
  opening: busyClusterOpening(),
  corrections: [],
  steps: [
    {
      id: 'kill',
      title: 'Choose a node',
      intro: {
        headline: 'This database keeps its data on 12 [[storage nodes|node]], not six.',
        detail:
          'They are spread over three [[Availability Zones (AZs)|AZ]], each with its own power and network.',
        more: 'An application is writing rows, and each change is sent as a [[redo record]] to six of the 12 nodes. Kill any storage node. Which writes are affected?',
      },
      view: 'cluster',
      focus: ['node:B2'],
      action: { label: 'Kill node B2', acts: [{ op: 'crash', target: 'B2' }] },
      until: {
        all: [
          { noted: { type: 'segment-state', state: 'down' }, times: 2 },
          { since: { type: 'segment-state', state: 'down' }, elapsedUs: 12_000 },
          { noted: { type: 'commit-returned' }, times: 5 },
        ],
      },
      outcome: {
        headline: 'The node held a copy of half of the data.',
        detail: 'Records for that half now reach five nodes, and the rest still reach six.',
        more: 'Four [[acknowledgments (acks)|acknowledgement]] make a [[write quorum]], so the application noticed nothing: {commits} more commits returned. The more nodes share the data, the less of it each failure touches.',
      },
      placeholders: { commits: { of: { type: 'commit-returned' }, count: true } },
      claims: [
        { check: 'node', id: 'B2', is: 'down' },
        ...[5, 6, 5, 6].map((copies, group) => ({ check: 'healthy', group, copies }) as const),
        { not: { noted: { type: 'statement-failed' } } },
        { not: { noted: { type: 'rolled-back' } } },
      ],
      presenterNotes:
        'Let the audience choose the node. Then ask whether anyone saw the application pause.',
    },
  ],
};
