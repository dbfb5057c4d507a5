import type { Caption } from '../../../text/caption.ts';
import type { Account } from '../account.ts';

const describeWrites = ({ writes }: Account): string =>
  writes.some(({ kind }) => kind === 'stopped') ? 'writes stop' : 'writes do not stop';

export const compareAccounts = (account: Account, original: Account): Caption => ({
  id: 'without.writes',
  headline: `Without it, ${describeWrites(account)}.`,
  detail: `With it, ${describeWrites(original)}.`,
  claim: {},
});
