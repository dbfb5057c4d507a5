import { busyClusterOpening } from '../setup/openings.ts';
import type { Chapter } from '../steps/step.ts';

export const KILL_A_NODE_CHAPTER: Chapter = {
  id: 's00',
  title: 'Kill a node',
  minutes: 1,
  question: 'What happens to the database when a storage node fails?',
  opening: busyClusterOpening(),
  corrections: [],
  steps: [
    {
      id: 'kill',
      title: 'Choose a node',
      intro:
        'An application is writing rows to an Aurora database. The database keeps its data on the 12 [[storage nodes|node]] below it, not on local disks. The nodes are spread over three [[Availability Zones (AZs)|AZ]], each with its own power and network, so an outage in one does not affect the others. Each change is sent as a [[redo record]] to six of the 12 nodes. Choose any storage node and kill it.',
      view: 'cluster',
      focus: ['node:B2'],
      action: { label: 'Kill node B2', acts: [{ op: 'crash', target: 'B2' }], autoplay: true },
      // Wait until both of the node's segments are down, so that each group's count of healthy
      // segments matches the picture.
      until: { noted: { type: 'segment-state', state: 'down' }, times: 2 },
      hint: 'Click a storage node (or select it with the arrow keys and Enter), then press X.',
      outcome:
        'The node stopped in the middle of its work. The data on its disk is intact, but any messages on their way to it are lost.',
      claims: [{ check: 'instance', id: 'W', is: 'open' }],
      presenterNotes:
        'Let the audience choose the node. Do not explain anything yet: the next step should come as a surprise.',
    },
    {
      id: 'go-on',
      title: 'Did the application notice?',
      intro:
        'Run the simulation and watch the application. Each of its connections writes a row, then waits for the reply “committed”. Will any of them have to wait for the node that is down?',
      view: 'cluster',
      focus: ['instance:W'],
      action: { label: 'Run the simulation', autoplay: true },
      until: { noted: { type: 'commit-returned' }, times: 5 },
      hint: 'Press Space and wait for five commits.',
      outcome:
        'No: {commits} more commits returned, and the last one took {waited}. Every redo record still reaches at least five nodes, and four [[acknowledgments (acks)|acknowledgement]] make a [[write quorum]]. Why four? What does a node do with a record? What would make a commit wait? The next chapters answer these questions.',
      placeholders: {
        commits: { of: { type: 'commit-returned' }, count: true },
        waited: {
          of: { type: 'commit-returned' },
          which: 'last',
          field: 'waitedUs',
          as: 'duration',
        },
      },
      claims: [
        { check: 'node', id: 'B2', is: 'down' },
        ...[0, 1, 2, 3].map((group) => ({ check: 'writes', group, are: 'possible' }) as const),
        { check: 'healthy', group: 0, copies: 5 },
        { not: { noted: { type: 'statement-failed' } } },
        { not: { noted: { type: 'rolled-back' } } },
      ],
      presenterNotes:
        'Ask whether anyone saw the application pause. It did not, and the next chapters explain why.',
    },
  ],
};
