import { groupOfPage } from '../../../analysis/requests/row/latest-page.ts';
import { notesOfType } from '../../kit/observations.ts';
import type { FollowUp, Prediction, QuestionMoment, TimedNote } from '../../kit/question.ts';
import { canWrite, isQueryPending } from '../../kit/write-readiness.ts';
import { hostsOf, sharesNodes } from './recipients.ts';
import { writtenRows } from './row-location.ts';
import { BLOG, SHOP } from './run.ts';

/** Returns the first row's redo record and protection group, once a commit has returned. */
function firstCommittedRow(notes: readonly TimedNote[], moment: QuestionMoment) {
  const [commit] = notesOfType(notes, 'commit-returned');
  const record = notesOfType(notes, 'mtr-closed')
    .flatMap(({ records }) => records)
    .find(({ delta }) => delta.kind === 'put-row');
  const group = record && groupOfPage(moment, record.page);
  return commit && record && group ? { commit, record, group } : null;
}

const OTHER_NODES_GET = {
  record: 'The redo, which they ignore',
  lsn: 'A notice, to avoid a gap',
  nothing: 'Nothing',
};

const otherNodes: Omit<Prediction, 'prompt'> = {
  choices: Object.values(OTHER_NODES_GET),
  explanations: [
    'The writer has a map of which nodes hold each page, so it need not broadcast.',
    'Each record names the previous one of its own group, so other groups leave no gap.',
    'That is why more nodes can take more writes.',
  ],
  observe(notes, moment) {
    const row = firstCommittedRow(notes, moment);
    if (!row) return null;
    const { commit, record, group } = row;
    const others = moment.view.groups
      .flatMap(({ segments }) => segments)
      .filter(({ host }) => !hostsOf(group).includes(host));
    const batches = notesOfType(notes, 'received', 0, commit.timeUs).filter(
      ({ segment, last }) => last >= record.lsn && others.some(({ id }) => id === segment),
    );
    if (batches.length === 0) return OTHER_NODES_GET.nothing;
    return batches.some(({ count }) => count > 0) ? OTHER_NODES_GET.record : OTHER_NODES_GET.lsn;
  },
};

export const prediction: Prediction = {
  ...otherNodes,
  leadIn: [
    {
      id: 'row.groups',
      claim: { groups: 4, copies: 6 },
      step: 'Groups',
      headline: 'A cluster’s volume is split into protection groups.',
      detail:
        'This fresh run will write your word to a larger cluster. Choose any page to see its nodes.',
      subject: {
        parts: ['figure:piece'],
        phrase: 'protection groups',
      },
      more: [
        'A real protection group holds 10 GB. These hold ten pages each, so that a small table spans several.',
        'Each of a group’s six copies is called a segment.',
      ],
    },
  ],
  prompt: {
    id: 'row.prompt',
    claim: {},
    step: 'Nodes',
    headline: 'Each group is on six nodes. What are the others sent?',
    detail: 'You now update your row, in a fleet of 12 nodes.',
    subject: {
      parts: ['nodes'],
      label: 'one group’s six copies',
      phrase: 'six nodes',
    },
  },
};

const PLACES = {
  nodes: 'On nodes of its own',
  segments: 'In segments of its own',
  shared: 'In the same segments',
};

/** Asked on the side path, after a second order has been updated. */
export const followUp: FollowUp = {
  prompt: {
    id: 'row.follow-up',
    step: 'Databases',
    claim: { databases: 2 },
    headline: 'Where does a second database keep its rows?',
    detail: `Your order is in the database ${SHOP.database}. This cluster also has one called ${BLOG.database}.`,
    subject: {
      parts: ['figure:piece'],
      phrase: 'a second database',
    },
  },
  choices: Object.values(PLACES),
  isDue: (moment) =>
    canWrite(moment.view) && !isQueryPending(moment.view) && writtenRows(moment).length === 2,
  observe(_notes, moment) {
    const rows = writtenRows(moment);
    const blog = rows.find(({ database }) => database === BLOG.database);
    if (!blog || isQueryPending(moment.view)) return null;
    const others = rows.filter((row) => row !== blog).map(({ group }) => group);
    if (others.some(({ id }) => id === blog.group.id)) return PLACES.shared;
    return others.some((group) => sharesNodes(group, blog.group)) ? PLACES.segments : PLACES.nodes;
  },
};
