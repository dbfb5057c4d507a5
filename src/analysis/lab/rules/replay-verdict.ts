/**
 * A replay of the user's actions can give availabilities that say nothing about quorum rules. The
 * share of time then depends only on when the user acted, or on when the runs end.
 */
import { formatList } from '../../../text/format.ts';
import type { RuleStatistics } from './rule-statistics.ts';
import type { WriteOutage } from './rules-experiment.ts';

interface ReplayedRule {
  readonly name: string;
  readonly stats: RuleStatistics;
  readonly outages: readonly WriteOutage[];
}

interface ReplayVerdict {
  readonly text: string;
  /** True if more runs of these actions would not tell the rules apart. */
  readonly isTie: boolean;
}

/** Rules differ in their messages' delays, so the same outage is never exactly as long under each. */
const TIE_TOLERANCE = 0.02;

/** True if most of the rule's runs ended before writes had resumed. */
export const outlastsRuns = ({ outages, stats }: Omit<ReplayedRule, 'name'>): boolean =>
  outages.filter(({ endsInOutage }) => endsInOutage).length > stats.runs / 2;

/** Returns what to say in place of the availabilities, or null if they are a fair answer. */
export function judgeReplay(rules: readonly ReplayedRule[]): ReplayVerdict | null {
  const downtimes = rules.map(({ stats }) => 1 - (stats.writable.value ?? 0));
  const longest = Math.max(0, ...downtimes);
  if (longest === 0) return null;
  const stopped = rules.filter(outlastsRuns);
  const resumed = rules.filter((rule) => !stopped.includes(rule));
  const isTie = Math.min(...downtimes) >= longest * (1 - TIE_TOLERANCE);
  if (isTie && rules.every(({ outages }) => outages.every((each) => each.lacksOnlyWriter))) {
    const ending = resumed.length === 0 ? ' The outage outlasts the runs.' : '';
    return { text: `No quorum rule can replace a missing writer.${ending}`, isTie };
  }
  if (resumed.length === 0) {
    const [best, worst] = [Math.min(...downtimes), longest].map(
      (downtime) => rules[downtimes.indexOf(downtime)]?.name,
    );
    const detail = isTie
      ? ', so they cannot rank the rules'
      : `. Until then, ${best} wrote for longer than ${worst}`;
    return { text: `The outage outlasts the runs${detail}.`, isTie };
  }
  if (stopped.length > 0) return { text: contrast(stopped, resumed), isTie: false };
  return isTie && rules.length > 1
    ? { text: 'These actions stop writes for about as long under each rule.', isTie }
    : null;
}

const namesOf = (rules: readonly ReplayedRule[]): string =>
  formatList(rules.map(({ name }) => name));

function contrast(stopped: readonly ReplayedRule[], resumed: readonly ReplayedRule[]): string {
  const outcome = resumed.some(({ outages }) => outages.length > 0) ? 'go on' : 'never stop';
  return `With ${namesOf(stopped)}, the outage outlasts the runs; with ${namesOf(resumed)}, writes ${outcome}.`;
}
