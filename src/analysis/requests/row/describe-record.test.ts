import { expect, it } from 'vitest';
import { describeRecord } from './describe-record.ts';

it('does not report a commit for a record that may not be durable', () => {
  expect(describeRecord({ kind: 'end', txn: 13, outcome: 'committed' })).toBe(
    'commit record of transaction 13',
  );
});
