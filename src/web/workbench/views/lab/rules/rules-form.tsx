import type { PropsWithChildren } from 'react';
import { QUORUM_RULES } from '../../../../../analysis/experiments/rules/rule.ts';
import { MAX_COMPARED_RULES } from '../../../../../analysis/experiments/rules/rules-settings.ts';
import { formatShortDuration } from '../../../../../graphics/scene/drawing/amount-words.ts';
import { formatCount, formatNumber } from '../../../../../text/format.ts';
import { Button } from '../../../kit/button.tsx';
import { Buttons, Fold } from '../../frame/panel.tsx';
import { ChoiceField } from '../choice.tsx';
import type { UsedRules } from './use-rules.ts';

const everyText = (ms: number): string =>
  ms === 0 ? 'never' : `every ${formatShortDuration(ms * 1_000)}`;

const FAILURES = ['random', 'by-hand'] as const;
const DISKS = ['gone', 'kept'] as const;

type Changeable = Pick<UsedRules, 'params' | 'change'>;

/** Which rules, under what load, and what fails. */
export function RulesForm({
  params,
  run,
  change,
  children,
}: PropsWithChildren<Pick<UsedRules, 'params' | 'run' | 'change'>>) {
  const acts = run.interventions.length;
  return (
    <>
      <ChoiceField
        label="Failures"
        value={params.byHand ? 'by-hand' : 'random'}
        options={FAILURES}
        formatOption={(how) =>
          how === 'random' ? 'random' : `this run’s ${formatCount(acts, 'action')}`
        }
        onChoose={(how) => change({ fails: how === 'random' ? null : how })}
      />
      {params.byHand ? null : (
        <ChoiceField
          label="Each node fails"
          value={params.node}
          options={[0, 3_000, 10_000, 30_000, 100_000]}
          formatOption={everyText}
          onChoose={(node) => change({ node: String(node) })}
        />
      )}
      <Fold name="Rules">
        <RuleButtons {...{ params, change }} />
      </Fold>
      <Fold name="More">
        {params.byHand ? null : <AtRandom {...{ params, change }} />}
        <ChoiceField
          label="Runs"
          value={params.runs}
          options={[300, 1_000, 3_000, 10_000]}
          formatOption={(runs) => formatNumber(runs)}
          onChoose={(runs) => change({ runs: String(runs) })}
        />
        {children}
      </Fold>
    </>
  );
}

function AtRandom({ params, change }: Changeable) {
  return (
    <>
      <ChoiceField
        label="A failed node’s disk"
        value={params.losesDisk ? 'gone' : 'kept'}
        options={DISKS}
        formatOption={(disk) => (disk === 'gone' ? 'is destroyed' : 'survives')}
        onChoose={(disk) => change({ disk: disk === 'gone' ? null : disk })}
      />
      <ChoiceField
        label="Each AZ fails"
        value={params.zone}
        options={[0, 10_000, 30_000, 100_000]}
        formatOption={everyText}
        onChoose={(zone) => change({ zone: String(zone) })}
      />
      <ChoiceField
        label="Load"
        value={params.load}
        options={[10, 40, 400]}
        formatOption={(load) => `${load} transactions/s`}
        onChoose={(load) => change({ load: String(load) })}
      />
    </>
  );
}

/** Up to four at a time, one at least. */
function RuleButtons({ params: { rules }, change }: Changeable) {
  return (
    <Buttons name="Rules">
      {QUORUM_RULES.map(({ id, name, description }) => {
        const isOn = rules.includes(id);
        const cannot = isOn ? rules.length === 1 : rules.length === MAX_COMPARED_RULES;
        const next = isOn ? rules.filter((each) => each !== id) : [...rules, id];
        return (
          <Button
            key={id}
            title={description}
            aria-pressed={isOn}
            aria-disabled={cannot}
            onClick={() => (cannot ? undefined : change({ of: next.join(',') }))}
          >
            {name}
          </Button>
        );
      })}
    </Buttons>
  );
}
