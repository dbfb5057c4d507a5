/** Says what leaving out an action has changed. The most serious difference is the headline. */
import type { Caption } from '../../../text/caption.ts';
import type { Account, AccountEntry } from '../account.ts';
import { sentences } from '../words/facts.ts';
import { shortNameOf } from './answers.ts';
import { describeSameness, findDifferences } from './differences.ts';

const MAX_NAME_LENGTH = 31;

/** Returns a phrase such as “killing zone C”, or a short name if the action has no brief one. */
function nameOf(entry: AccountEntry, account: Account): string {
  const { gerund, action } = entry;
  // An edited file can leave out only some acts of a folded action. The title then names the rest.
  if (action?.interventions.some((each) => !('reason' in each)))
    return `part of action ${action.number}`;
  return gerund && gerund.length <= MAX_NAME_LENGTH ? gerund : shortNameOf(entry, account);
}

/** An act keeps its machine, which may have another role now. That often explains the difference. */
function describeNewRole(account: Account, original: Account): string | undefined {
  const hadWriter = new Map(original.entries.map(({ key, targetsWriter }) => [key, targetsWriter]));
  const entry = account.entries.find(
    (each) =>
      each.action?.status === 'applied' &&
      !each.isAhead &&
      each.targetsWriter !== hadWriter.get(each.key),
  );
  return entry && `action ${entry.action?.number} is now “${entry.title}”`;
}

/** Names the action that is left out. `isAhead` is true until the account has reached it. */
export function findLeftOut(account: Account) {
  const chosen = account.entries.find(({ action }) => action?.status === 'chosen');
  const name = chosen ? nameOf(chosen, account) : 'it';
  const sinceUs = chosen?.at.timeUs ?? 0;
  // The original goes to the end of a microsecond, in which this run can still have acts ahead.
  const isMidInstant = account.entries.some(({ isAhead, at }) => isAhead && at.timeUs === sinceUs);
  return { name, sinceUs, isAhead: sinceUs > account.untilUs || isMidInstant };
}

/** Both accounts must end at the same time. */
export function compareAccounts(account: Account, original: Account): Caption {
  const { name, sinceUs, isAhead } = findLeftOut(account);
  if (isAhead)
    return {
      id: 'without.ahead',
      headline: `Without ${name}, nothing has changed yet.`,
      detail: 'The two runs are the same up to that action.',
      claim: {},
    };
  const runs = [account, original, sinceUs] as const;
  const [first = describeSameness(...runs), second] = findDifferences(...runs);
  const remark =
    describeNewRole(account, original) ??
    (second && `without it, ${second.aside ?? second.clause}`);
  return {
    id: `without.${first.id}`,
    headline: `Without ${name}, ${first.clause}.`,
    detail: sentences(first.evidence, remark),
    claim: {},
  };
}
