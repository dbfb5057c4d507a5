/** Says what leaving out an action has changed. The most serious difference is the headline. */
import type { Caption } from '../../../text/caption.ts';
import type { Account, AccountEntry } from '../account.ts';
import { sentences } from '../words/facts.ts';
import { shortNameOf } from './answers.ts';
import { describeSameness, findDifferences } from './differences.ts';

const MAX_NAME_LENGTH = 30;

/** Turns “Killed zone C” into “killing zone C”. A long or irregular title gives way to a short name. */
function nameOf(entry: AccountEntry, account: Account): string {
  const { title, action } = entry;
  // An edited file can leave out only some acts of a folded action. The title then names the rest.
  if (action?.interventions.some((each) => !('reason' in each)))
    return `part of action ${action.number}`;
  const [, verb, rest] = /^(Cut|\w+ed)( [\w ’-]+)$/.exec(title) ?? [];
  const stem = verb === 'Cut' ? 'cutt' : verb?.slice(0, -2);
  return stem && title.length <= MAX_NAME_LENGTH
    ? `${stem.toLowerCase()}ing${rest}`
    : shortNameOf(entry, account);
}

/** An act keeps its machine, which may have another role now. That often explains the difference. */
function describeNewRole(account: Account, original: Account): string | undefined {
  const namesWriter = ({ title }: AccountEntry) => title.includes('the writer');
  const hadWriter = new Set(original.entries.filter(namesWriter).map(({ key }) => key));
  const entry = account.entries.find(
    (each) =>
      each.action?.status === 'applied' &&
      !each.isAhead &&
      namesWriter(each) !== hadWriter.has(each.key),
  );
  return entry && `action ${entry.action?.number} is now “${entry.title}”`;
}

/** Both accounts must end at the same time. */
export function compareAccounts(account: Account, original: Account): Caption {
  const chosen = account.entries.find(({ action }) => action?.status === 'chosen');
  const name = chosen ? nameOf(chosen, account) : 'it';
  const sinceUs = chosen?.at.timeUs ?? 0;
  if (sinceUs >= account.untilUs)
    return {
      id: 'without.ahead',
      headline: `Without ${name}, nothing has changed yet.`,
      detail: 'The two runs are the same up to that action.',
      claim: {},
    };
  const [first = describeSameness(account, original, sinceUs), second] = findDifferences(
    account,
    original,
    sinceUs,
  );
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
