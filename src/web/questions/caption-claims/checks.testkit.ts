import type { Count } from '../../../text/caption.ts';

/** One check for each fact, so that a fact without a check does not compile. */
export type Checks<Facts, Subject> = {
  readonly [Name in keyof Facts]: (subject: Subject, claimed: Facts[Name]) => boolean;
};

export const isWithin = (actual: number, claimed: Count): boolean =>
  typeof claimed === 'number'
    ? actual === claimed
    : actual >= (claimed.min ?? 0) && actual <= (claimed.max ?? Infinity);

export const equals =
  <Subject, Value>(observe: (subject: Subject) => Value) =>
  (subject: Subject, claimed: Value): boolean =>
    observe(subject) === claimed;

export const counts =
  <Subject>(observe: (subject: Subject) => number) =>
  (subject: Subject, claimed: Count): boolean =>
    isWithin(observe(subject), claimed);

export const forEach =
  <Subject>(holds: (subject: Subject, item: string) => boolean) =>
  (subject: Subject, items: readonly string[]): boolean =>
    items.every((item) => holds(subject, item));

/** Returns the facts of `claim` that `checks` covers and finds false. */
export function findFalseFacts<Facts, Subject>(
  checks: Checks<Facts, Subject>,
  claim: NoInfer<{ readonly [Name in keyof Facts]?: Facts[Name] | undefined }>,
  subject: Subject,
): readonly string[] {
  return (Object.keys(checks) as (keyof Facts & string)[]).flatMap((name) => {
    const claimed: Facts[typeof name] | undefined = claim[name];
    const holds = claimed === undefined ? !(name in claim) : checks[name](subject, claimed);
    return holds ? [] : `${name}: ${JSON.stringify(claimed)}`;
  });
}
