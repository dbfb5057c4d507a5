import type { PropsWithChildren } from 'react';
import { appliedActions } from '../../../../../analysis/account/actions/list-actions.ts';
import { replaySettings } from '../../../../../analysis/lab/replay-settings.ts';
import { QUORUM_RULES } from '../../../../../analysis/lab/rules/quorum-rule.ts';
import { MAX_COMPARED_RULES } from '../../../../../analysis/lab/rules/rules-settings.ts';
import { formatCount, formatNumber } from '../../../../../text/format.ts';
import { formatShortDuration } from '../../../../../text/time.ts';
import { Button } from '../../../../kit/button.tsx';
import { ButtonGroup, CollapsibleSection } from '../../frame/panel.tsx';
import { SelectField } from '../select-field.tsx';
import type { RulesExperimentState } from './use-rules-experiment.ts';

const formatFailureInterval = (ms: number): string =>
  ms === 0 ? 'never' : `every ${formatShortDuration(ms * 1_000)}`;

const FAILURE_SOURCES = ['random', 'by-hand'] as const;
const DISK_OUTCOMES = ['gone', 'kept'] as const;

const NUMBER_FIELDS = {
  node: ['Each node fails', [0, 3_000, 10_000, 30_000, 100_000], formatFailureInterval],
  zone: ['Each AZ fails', [0, 10_000, 30_000, 100_000], formatFailureInterval],
  load: ['Load', [10, 40, 400], (load: number) => `${load} transactions/s`],
  runs: ['Runs', [300, 1_000, 3_000, 10_000], (runs: number) => formatNumber(runs)],
} as const;

/** The settings for the experiment: the quorum rules, the load and the failures. */
export function RulesSettingsForm(props: PropsWithChildren<RulesExperimentState>) {
  const { params, run, update, children } = props;
  const actionCount = appliedActions(run).length;
  return (
    <>
      <SelectField
        label="Failures"
        value={params.byHand ? 'by-hand' : 'random'}
        options={FAILURE_SOURCES}
        formatOption={(source) =>
          source === 'random' ? 'random' : `this run’s ${formatCount(actionCount, 'action')}`
        }
        onChange={(source) =>
          update(source === 'random' ? { fails: null, after: null } : replaySettings(run))
        }
      />
      {params.byHand ? null : <NumberField name="node" {...props} />}
      <CollapsibleSection name="Rules">
        <RuleButtons {...props} />
      </CollapsibleSection>
      <CollapsibleSection name="More">
        {params.byHand ? null : (
          <>
            <SelectField
              label="A failed node’s disk"
              value={params.losesDisk ? 'gone' : 'kept'}
              options={DISK_OUTCOMES}
              formatOption={(disk) => (disk === 'gone' ? 'is destroyed' : 'survives')}
              onChange={(disk) => update({ disk: disk === 'gone' ? null : disk })}
            />
            <NumberField name="zone" {...props} />
            <NumberField name="load" {...props} />
          </>
        )}
        <NumberField name="runs" {...props} />
        {children}
      </CollapsibleSection>
    </>
  );
}

type NumberFieldProps = RulesExperimentState & { readonly name: keyof typeof NUMBER_FIELDS };

function NumberField({ name, params, update }: NumberFieldProps) {
  const [label, options, formatOption] = NUMBER_FIELDS[name];
  const onChange = (value: number): void => update({ [name]: String(value) });
  return <SelectField value={params[name]} {...{ label, options, formatOption, onChange }} />;
}

/** Toggle buttons for the rules to compare. At least one and at most four can be selected. */
function RuleButtons({ params: { rules }, update }: RulesExperimentState) {
  return (
    <ButtonGroup name="Rules">
      {QUORUM_RULES.map(({ id, name, description }) => {
        const isOn = rules.includes(id);
        const isDisabled = isOn ? rules.length === 1 : rules.length === MAX_COMPARED_RULES;
        const next = isOn ? rules.filter((each) => each !== id) : [...rules, id];
        return (
          <Button
            key={id}
            title={description}
            aria-pressed={isOn}
            aria-disabled={isDisabled}
            onClick={() => (isDisabled ? undefined : update({ of: next.join(',') }))}
          >
            {name}
          </Button>
        );
      })}
    </ButtonGroup>
  );
}
