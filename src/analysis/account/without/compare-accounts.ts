/** Says what leaving out an action has changed. The most serious difference is the headline. */
import type { Caption } from '../../../text/caption.ts';
import type { Account, AccountEntry } from '../account.ts';
import { describeSameness, findDifferences } from './differences.ts';

const MAX_NAME_LENGTH = 28;

/** Turns “Killed zone C” into “killing zone C”. A long or irregular title gives way to the number. */
function nameOf({ title, action }: AccountEntry): string {
  // An edited file can leave out only some acts of a folded action. The title then names the rest.
  if (action?.interventions.some((each) => !('reason' in each)))
    return `part of action ${action.number}`;
  const [, verb, rest] = /^(Cut|\w+ed)( [\w ’-]+)$/.exec(title) ?? [];
  const stem = verb === 'Cut' ? 'cutt' : verb?.slice(0, -2);
  return stem && title.length <= MAX_NAME_LENGTH
    ? `${stem.toLowerCase()}ing${rest}`
    : `action ${action?.number}`;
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
  return entry && `Action ${entry.action?.number} is now “${entry.title}”.`;
}

/** Both accounts must end at the same time. */
export function compareAccounts(account: Account, original: Account): Caption {
  const chosen = account.entries.find(({ action }) => action?.status === 'chosen');
  const name = chosen ? nameOf(chosen) : 'it';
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
  const figures = `${first.measure}: ${first.without} without it, ${first.withIt} with it (simulated).`;
  const remark = describeNewRole(account, original) ?? (second && `Also, ${second.clause}.`);
  return {
    id: `without.${first.id}`,
    headline: `Without ${name}, ${first.clause}.`,
    detail: remark ? `${figures} ${remark}` : figures,
    claim: {},
  };
}
