import {
  findFailoverCaveat,
  listMysqlCaveats,
  whyNoMysqlVerdict,
} from '../../../../../analysis/lab/rules/mysql-caveats.ts';
import { judgeReplay } from '../../../../../analysis/lab/rules/replay-verdict.ts';
import { availabilityDiffersSignificantly } from '../../../../../analysis/lab/rules/rule-statistics.ts';
import { summarizeRuleComparison } from '../../../../../graphics/scene/lab/rules-text.ts';
import type { RulesExperimentState } from './use-rules-experiment.ts';

/** After an unfair match of faults, MySQL's figures remain only in the table and its export. */
export function judgeRules({ rows, columns, state: { setup } }: RulesExperimentState) {
  const unfair = setup && whyNoMysqlVerdict(setup);
  const isJudged = ({ id }: { readonly id: string }): boolean => !unfair || id !== 'mysql';
  const judged = rows.filter(isJudged);
  const replay = setup?.asked.byHand ? judgeReplay(judged) : null;
  const summary = summarizeRuleComparison(judged, availabilityDiffersSignificantly, replay?.text);
  const caveat = (setup && findFailoverCaveat(setup)) ?? '';
  const remark = unfair ? `MySQL gets no verdict: ${unfair}.` : caveat;
  return {
    answer: rows.length > 0 ? `${summary} ${remark}`.trim() : null,
    /** True if more runs of the user's actions would not rank the rules. */
    isUndecidable: Boolean((unfair && judged.length === 1) || replay?.isTie),
    // A column that stands alone is ranked against nothing.
    columns: columns.length > 1 ? columns.filter(isJudged) : columns,
    caveats: setup ? listMysqlCaveats(setup) : [],
  };
}
