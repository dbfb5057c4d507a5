import { expect, it } from 'vitest';
import type { StatementCost } from '../../../../analysis/requests/cost/statement-cost.ts';
import { costText } from './cost-text.ts';

const FREE: StatementCost = {
  records: 0,
  bytes: 0,
  copies: [],
  bytesOfAllCopies: 0,
  groupsWritten: [],
  groupsRead: [],
  pagesFromCache: 0,
  pagesFromStorage: 0,
  pagesReconstructed: 0,
  cacheCapacity: 16,
};

it.each<[Partial<StatementCost>, string]>([
  [{}, 'no redo sent, no pages read.'],
  [{ pagesFromCache: 16 }, '16 pages from the buffer cache, none from storage.'],
  [
    {
      records: 3,
      bytes: 1_255,
      copies: [6, 7],
      bytesOfAllCopies: 7_800,
      groupsWritten: [0, 2],
      pagesFromCache: 1,
    },
    '3 redo records, 1,255 bytes (7.6\u00a0KB for six or seven copies), sent to protection groups 0 and 2; 1 page from the buffer cache, none from storage.',
  ],
  [
    { pagesFromCache: 2, pagesFromStorage: 15, pagesReconstructed: 4, groupsRead: [0, 1, 2, 3] },
    '2 pages from the buffer cache, 15 from storage (4 reconstructed) in 4 protection groups. These 17 pages exceed the 16-page cache.',
  ],
])('describes %o', (cost, text) => {
  expect(costText({ ...FREE, ...cost })).toBe(`Simulated cost: ${text}`);
});
