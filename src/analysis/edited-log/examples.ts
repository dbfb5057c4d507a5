import { type EditedLog, NODES, type Segment } from './edited-log.ts';

export interface Example {
  /** Links name an example by its ID, so an ID never changes. */
  readonly id: string;
  readonly title: string;
  /** Where the log comes from, and which parts of it are invented. */
  readonly note: string;
  readonly log: EditedLog;
  /** If present, the example opens after a crash in which these segments do not reply. */
  readonly silent?: readonly Segment[];
}

/** `cells` has one character for each of `NODES`, which is `x` if the node holds the record. */
type Row = readonly [lsn: number, groupNumber: number, cells: string, end?: 'end'];

function logOf(rows: readonly Row[]): EditedLog {
  const groupNumbers = [...new Set(rows.map(([, number]) => number))].sort((a, b) => a - b);
  const records = rows.map(([lsn, number, cells, end]) => ({
    lsn,
    group: groupNumbers.indexOf(number),
    isEnd: end !== undefined,
    holders: NODES.filter((_, index) => cells[index] === 'x'),
  }));
  return { records, groupNumbers };
}

export const DEFAULT_EXAMPLE: Example = {
  id: 'start',
  title: 'Gaps in one protection group',
  note: 'An invented log in which the VCL falls inside a mini-transaction.',
  log: logOf([
    [501, 0, 'xxxxxx'],
    [502, 0, 'xxxxxx', 'end'],
    [503, 0, 'xx.xxx'],
    [504, 0, 'xxxxxx'],
    [505, 0, 'xxxxx.', 'end'],
    [506, 0, 'xxxxxx'],
    [507, 0, 'xxxxxx'],
    [508, 0, 'x.xx..', 'end'],
    [509, 0, 'xxx...', 'end'],
  ]),
};

export const EXAMPLES: readonly Example[] = [
  DEFAULT_EXAMPLE,
  {
    id: 'no-gaps',
    title: 'A log without gaps',
    note: 'An invented log to start your own from.',
    log: logOf([501, 502, 503, 504, 505, 506].map((lsn) => [lsn, 0, 'xxxxxx', 'end'])),
  },
  {
    id: 'complete-to-1007',
    title: 'Complete to 1007, durable to 1000',
    note: 'The 2017 paper (§4.1) gives 1007 and the consistency points 900, 1000 and 1100; record 1008 and the placement of the copies are invented.',
    log: logOf([
      [900, 0, 'xxxxxx', 'end'],
      [1000, 0, 'xxxxxx', 'end'],
      [1007, 0, 'xxxxxx'],
      // No segment holds 1008, so recovery also finds the log complete only up to 1007.
      [1008, 0, '......'],
      [1100, 0, 'xx....', 'end'],
    ]),
  },
  {
    id: 'figure-3',
    title: 'Figure 3 of the 2018 paper',
    note: 'The cells are those of the 2018 paper’s Figure 3, with its segments A to F on A1 to C2; the ends of the mini-transactions are invented.',
    log: logOf([
      [100, 2, 'xxxxxx'],
      [101, 1, 'xxxxxx', 'end'],
      [102, 2, 'x.x.xx'],
      [103, 1, '.xxxx.'],
      [104, 2, 'xx.x.x', 'end'],
      [105, 1, 'xxx...'],
      [106, 2, 'xx...x'],
      [107, 1, '..xxxx', 'end'],
    ]),
  },
  {
    id: 'two-groups',
    title: 'Two protection groups',
    note: 'An invented exercise in which a gap in one protection group holds back the whole volume.',
    log: logOf([
      [501, 0, 'xxxxxx'],
      [502, 1, 'xxxxx.', 'end'],
      [503, 1, 'xxxxx.'],
      [504, 0, 'xxxx..'],
      [505, 1, 'xxx...'],
      [506, 0, 'xxxxxx', 'end'],
      [507, 1, 'xxxxxx', 'end'],
    ]),
  },
  {
    id: 'merged-replies',
    title: 'Recovery merges the replies',
    note: 'An invented crash in which the replies together hold more of the log than the highest SCL shows.',
    log: logOf([
      [501, 0, 'xxxxxx', 'end'],
      [502, 0, 'x.x.xx', 'end'],
      [503, 0, '.x.xx.'],
      [504, 0, 'xx..x.', 'end'],
      [505, 0, '..x.x.'],
      [506, 0, '....x.', 'end'],
    ]),
    silent: [
      { group: 0, node: 'C1' },
      { group: 0, node: 'C2' },
    ],
  },
];
