/** Judges an account's outages, and the groups and actions that it blames for them. */
import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import { isFault } from '../../../scenario/acts/acts.ts';
import { createWorld } from '../../../scenario/open.ts';
import type { Run } from '../../../scenario/run.ts';
import type { World } from '../../../sim/aurora/view/view-actors.ts';
import { comparePositions, millis } from '../../../sim/engine/time.ts';
import type { Refutation } from './judge.testkit.ts';
import { groupsIn } from './read-claims.testkit.ts';
import { hasWriteQuorum } from './run-copy.testkit.ts';
import { groupsWithoutQuorum, type WaitLog } from './wait-log.testkit.ts';

export const BLAME_KINDS = [
  'outage',
  'awaited',
  'blame',
  'all-counted',
  'reads-continued',
] as const;
export type BlameKind = (typeof BLAME_KINDS)[number];

interface Evidence<Source = unknown> {
  readonly run: Run;
  readonly world: World;
  readonly waits: WaitLog;
  readonly account: Pick<Account, 'writes' | 'entries'>;
  readonly statements: readonly { readonly source: Source; readonly text: string }[];
}

/** A wait of this length is an outage whatever its cause. */
const LONG_US = millis(50);
const AWAITED = /(?:writes waited for|a (?:write|read) reached) (?:groups?|PG) \d[^.:]*/gi;
const TOO_FEW =
  /(?:\d+ of \d+ groups|groups? \d+(?: and \d+)?) ha(?:s|ve|d) (?:too few copies|(?:zero|no|one|two|three) cop\w+ left|(?:none|[123]) of \w+ 6 copies)/gi;

/** Later faults go too, because a fourth kill would break the group in the place of the third. */
function refuteBlame(
  { action, at }: AccountEntry,
  group: number,
  { run, waits }: Evidence,
): Refutation {
  const [first, waitUs] = [action?.interventions[0], waits.firstWaitUs(group, at.timeUs)];
  if (!first || waitUs === undefined) return 'no request waited for that group after the action';
  const hasQuorumWith = (keeps: (order: number) => boolean, untilUs: number): boolean => {
    const interventions = run.interventions.filter(
      (each) => !isFault(each.act) || keeps(comparePositions(each.at, first.at)),
    );
    const world = createWorld({ ...run, interventions });
    for (const _ of world.runUntil(untilUs));
    return hasWriteQuorum(world, group);
  };
  if (!hasQuorumWith((order) => order < 0, waitUs))
    return 'the request also waits without the action';
  const isSingle = action?.interventions.length === 1;
  return (
    isSingle &&
    hasQuorumWith((order) => order <= 0, at.timeUs) &&
    'the action left the group its quorum'
  );
}

function refuteCount(phrase: string, isPast: boolean, { world, waits }: Evidence): Refutation {
  const sets = [groupsWithoutQuorum(world).join(), ...(isPast ? waits.failedSets : [])];
  const count = Number.parseInt(phrase, 10);
  const isTrue = sets.some((set) =>
    count ? set.split(',').length === count : set === groupsIn(phrase).join(),
  );
  return !isTrue && `the groups without a quorum are ${sets[0]}`;
}

export function judgeBlame<Source>(evidence: Evidence<Source>) {
  const { account, waits, statements } = evidence;
  const outages = account.writes.filter(({ kind }) => kind === 'stopped');
  const awaited = outages.flatMap((each) => waits.during(each));
  const hasReadInOutage = outages.some(({ fromUs, toUs }) =>
    waits.readsUs.some((us) => fromUs <= us && us <= toUs),
  );
  const verdict = (
    kind: BlameKind,
    text: string,
    refutation: Refutation,
    source: Source | 'summary' = 'summary',
  ) => ({ source, kind, text, refutation });
  const namedIn = (text: string) => (text.match(AWAITED) ?? []).flatMap(groupsIn);
  const lines = account.entries.map(({ consequence }) => ({
    source: 'summary' as const,
    text: consequence,
  }));
  return [
    ...outages.map((each) =>
      verdict(
        'outage',
        `Writes stopped from ${each.fromUs} to ${each.toUs} µs.`,
        !each.isAbandoned &&
          each.toUs - each.fromUs < LONG_US &&
          waits.during(each).length === 0 &&
          'nothing held up a write',
      ),
    ),
    ...[...statements, ...lines].flatMap(({ source, text }) => [
      ...namedIn(source === 'summary' ? text : '').map((group) =>
        verdict(
          'awaited',
          text,
          !awaited.includes(group) && `no request waited for group ${group}`,
        ),
      ),
      ...(text.match(/reads continued/gi) ?? []).map(() =>
        verdict(
          'reads-continued',
          text,
          !hasReadInOutage && 'no read returned while writes were stopped',
        ),
      ),
      ...(text.match(TOO_FEW) ?? []).map((phrase) =>
        verdict('all-counted', text, refuteCount(phrase, source === 'summary', evidence), source),
      ),
    ]),
    ...account.entries.flatMap((entry) =>
      namedIn(
        entry.tone === 'stopped' && !entry.consequence.includes('until') ? entry.consequence : '',
      ).map((group) =>
        verdict(
          'blame',
          `${entry.title}. ${entry.consequence}`,
          refuteBlame(entry, group, evidence),
        ),
      ),
    ),
  ];
}
